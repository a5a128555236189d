---
- name: Make systemd read its units again
  ansible.builtin.systemd:
    daemon_reload: true
  listen:
    - daemon_reload
    - restart_guard

- name: Leave running services alone
  ansible.builtin.debug:
    msg: Nothing needs to be done.
    verbosity: 1
  listen: none
