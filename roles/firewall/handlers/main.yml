---
# A dry run has not written the unit.
- name: Load the rules for internal ports
  ansible.builtin.systemd:
    name: pgmahout-internal-ports.service
    daemon_reload: true
    state: restarted
    enabled: true
  when: not ansible_check_mode

- name: Forget the service of the rules for internal ports
  ansible.builtin.systemd:
    daemon_reload: true
