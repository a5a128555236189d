---
- name: Run HAProxy
  ansible.builtin.include_tasks: run.yml
  when:
    - haproxy_wanted
    - haproxy_ready

- name: Stop and disable HAProxy
  ansible.builtin.systemd:
    name: "{{ __haproxy_unit }}"
    state: stopped
    enabled: false
  when:
    - not haproxy_wanted
    - __haproxy_runs | bool or __haproxy_state.file | default('') == 'enabled'
