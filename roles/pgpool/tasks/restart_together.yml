---
# Watchdogs reject a peer with a different key, so all must stop before the first starts with the new key. Each node
# finishes even if this run is interrupted. PostgreSQL keeps serving, because its guard still sees the standbys.
- name: Restart Pgpool-II on all nodes at once
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - systemctl stop "$1" && sleep {{ pgpool_pause_seconds }}; systemctl start "$1" && rm -f "$2"
      - restart_together
      - "{{ __pgpool_unit }}"
      - "{{ __pgpool_key_note }}"
  register: __pgpool_restarted
  async: 120
  poll: 0
  changed_when: true
  when: not ansible_check_mode

- name: Wait until Pgpool-II has started on all nodes
  ansible.builtin.async_status:
    jid: "{{ __pgpool_restarted.ansible_job_id }}"
  register: __pgpool_restart
  changed_when: false
  until: __pgpool_restart.finished | bool
  retries: 120
  delay: 1
  when: not ansible_check_mode
