---
- name: Read the primary's WAL position
  ansible.builtin.command:
    argv: "{{ __membership_psql + ['--command=select pg_current_wal_lsn()'] }}"
    chdir: /
  become: true
  become_user: "{{ membership_os_user }}"
  register: __membership_reached
  changed_when: false
  check_mode: false
  when: inventory_hostname == membership_primary

- name: Wait until the other standbys have flushed that position
  ansible.builtin.command:
    argv: "{{ __membership_psql + ['--command=' ~ __membership_flushed_query] }}"
    chdir: /
  become: true
  become_user: "{{ membership_os_user }}"
  register: __membership_flushed
  changed_when: false
  failed_when: false # the caller fails and names the lagging standbys
  check_mode: false
  until: __membership_behind | length == 0 and __membership_connected | length == 0
  retries: "{{ membership_wait_seconds }}"
  delay: 1
  when: inventory_hostname == membership_primary
