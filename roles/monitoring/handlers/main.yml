---
- name: Restart the monitoring services
  ansible.builtin.systemd:
    name: "{{ item }}.service"
    state: restarted
    daemon_reload: true
  loop: "{{ __monitoring_wanted | intersect(__monitoring_running) }}"
  listen: restart_monitoring

- name: Reload the monitoring services
  ansible.builtin.systemd:
    name: "{{ item }}.service"
    state: reloaded
  loop: "{{ __monitoring_reloaded | intersect(__monitoring_wanted) | intersect(__monitoring_running) }}"
  listen: reload_monitoring
