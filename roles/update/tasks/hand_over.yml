---
# Asked now rather than taken from the plan, because the primary may have changed since.
- name: Ask PostgreSQL whether it is the primary
  ansible.builtin.command:
    argv: "{{ __update_is_in_recovery }}"
    chdir: /
  environment:
    LC_ALL: C
    PGCONNECT_TIMEOUT: "5"
  become: true
  become_user: "{{ update_os_user }}"
  register: __update_recovery
  changed_when: false
  failed_when: false # a stopped server is not the primary

# A server that is busy or refuses the login may well be the primary.
- name: Check that PostgreSQL answered or is stopped
  ansible.builtin.assert:
    that:
      - __update_recovery.rc == 0 or __update_recovery.stderr is search('No such file or directory|Connection refused')
    fail_msg: >-
      {{ inventory_hostname }} was not updated: its PostgreSQL runs and does not say whether it is the primary
      ({{ __update_recovery.stderr }}). See pgmahout diagnose, then run the update again.
    quiet: true

- name: Switch over to a standby
  ansible.builtin.include_role:
    name: operation
    apply:
      delegate_to: localhost
      become: false
  vars:
    operation_name: switchover
    operation_words: "{{ ['--to', update_successor] if update_successor | length > 0 else [] }}"
    operation_command: "{{ update_command }}"
    operation_timeout: "{{ update_wait_seconds }}"
  when:
    - __update_recovery.stdout | default('') == 'f'
    - not update_keeps_primary | bool
