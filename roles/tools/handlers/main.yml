---
# The role guard starts the services that do not run yet.
- name: Restart our services
  ansible.builtin.systemd:
    name: "{{ item }}.service"
    state: restarted
    daemon_reload: true
  loop: "{{ __tools_running }}"
  listen: restart_guard
