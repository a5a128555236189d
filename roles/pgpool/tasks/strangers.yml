---
# A running watchdog rejects a node that is not in its configuration, which then exits (WD_REJECT_MESSAGE in
# watchdog.c).
- name: Ask the watchdog for its nodes
  ansible.builtin.command:
    argv: "{{ __pgpool_watchdog_info }}"
    chdir: /
  become: true
  become_user: "{{ pgpool_os_user }}"
  register: __pgpool_known
  changed_when: false
  failed_when: false # a watchdog that does not answer is ignored
  check_mode: false
  when: __pgpool_was_running | bool

- name: Record whether a running watchdog does not know this node
  ansible.builtin.set_fact:
    pgpool_is_stranger: >-
      {{ not __pgpool_was_running | bool
      and __pgpool_told | reject('search', __pgpool_own_line) | list | length > 0 }}
  vars:
    __pgpool_told: >-
      {{ ansible_play_hosts | map('extract', hostvars, '__pgpool_known') | selectattr('rc', 'defined')
      | selectattr('rc', 'equalto', 0) | map(attribute='stdout') | list }}
