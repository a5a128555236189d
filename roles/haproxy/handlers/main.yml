---
# The unit says what a reload does, and it may have changed too.
- name: Reload HAProxy
  ansible.builtin.systemd:
    name: "{{ __haproxy_unit }}"
    state: reloaded
    daemon_reload: true
  when: __haproxy_runs | bool
  register: haproxy_reloaded
  listen: reload_proxy
