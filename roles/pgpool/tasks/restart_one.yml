---
- name: Restart Pgpool-II
  ansible.builtin.systemd:
    name: "{{ __pgpool_unit }}"
    state: restarted
  register: __pgpool_restarted_one
  failed_when: false # on failure the old files are restored below

- name: Wait until its watchdog has joined again
  ansible.builtin.command:
    argv: "{{ __pgpool_watchdog_info }}"
    chdir: /
  become: true
  become_user: "{{ pgpool_os_user }}"
  register: __pgpool_watchdog
  changed_when: false
  failed_when: false # "did not join" and "did not start" are handled separately below
  until: __pgpool_watchdog.stdout | default('') is search(__pgpool_own_line ~ '(LEADER|STANDBY)')
  retries: "{{ pgpool_wait_seconds // 2 }}"
  delay: 2
  when:
    - not ansible_check_mode
    - __pgpool_restarted_one.msg is not defined

- name: Restore the old configuration if Pgpool-II did not start
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: put_back
  vars:
    rendered_files_stage: pgpool
    rendered_files_manifest: "{{ pgpool_manifest | default([]) }}"
    rendered_files_unit: "{{ __pgpool_unit }}"
    rendered_files_state: restarted
    rendered_files_since: "{{ __pgpool_unit_state.loaded | default(0) }}"
    rendered_files_which: /pgpool(-restart)?[.]conf$
  when:
    - not ansible_check_mode
    - __pgpool_watchdog.rc | default(1) != 0

- name: Check that its watchdog has joined
  ansible.builtin.assert:
    that:
      - __pgpool_watchdog.stdout is search(__pgpool_own_line ~ '(LEADER|STANDBY)')
    fail_msg: >-
      Pgpool-II on {{ inventory_hostname }} was restarted and runs, but its watchdog has not joined the others after
      {{ pgpool_wait_seconds }} s. Its log says why (journalctl -u {{ __pgpool_unit }}).
    quiet: true
  when:
    - not ansible_check_mode
    - __pgpool_watchdog.rc | default(1) == 0
