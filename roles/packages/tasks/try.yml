---
- name: Simulate the installation
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-s', '--', __packages_suite if packages_repository == 'pgdg' else '', packages_apt_url,
      packages_apt_archive_url, packages_apt_key_url, __packages_needs] + __packages_specs }}
    stdin: "{{ lookup('ansible.builtin.file', 'try_installation') }}"
  register: __packages_trial
  changed_when: false
  failed_when: false # the next task fails, and says what to do
  check_mode: false

- name: Check that every package is available
  ansible.builtin.assert:
    that:
      - __packages_trial.rc | default(0) == 0
    fail_msg: >-
      {{ __packages_untouched | default('') }} The packages could not be installed: {{ __packages_trial.stderr_lines
      | default([]) | join(' ') }}. {{ __packages_advice }}
    quiet: true
