---
- name: Make systemd read the unit of etcd
  ansible.builtin.systemd:
    daemon_reload: true
  listen: restart_etcd

- name: Restart one member after the other
  ansible.builtin.command:
    argv: "{{ __etcd_script + ['restart'] }}"
  changed_when: true
  throttle: 1
  when: __etcd_runs | bool
  listen: restart_etcd
