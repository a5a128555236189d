---
- name: Load the package names
  ansible.builtin.include_tasks: names.yml

# Only with apt. On EL, "pgmahout preflight" checks the sources as far as it can.
- name: Simulate the installation
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-s', '--', __packages_pgdg_line if packages_repository == 'pgdg' else '', packages_needs]
      + __packages_specs }}
    stdin: "{{ lookup('ansible.builtin.file', 'try_installation') }}"
  register: __packages_trial
  changed_when: false
  failed_when: false # the next task fails, and says what to do
  check_mode: false
  when: __packages_family == 'debian'

- name: Check that every package is available
  ansible.builtin.assert:
    that:
      - __packages_trial.rc | default(0) == 0
    fail_msg: >-
      Nothing was changed. The packages could not be installed: {{ __packages_trial.stderr_lines | default([]) |
      join(' ') }}. {{ __packages_advice | default('') }}
    quiet: true
