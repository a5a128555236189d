---
- name: Set up monitoring
  ansible.builtin.include_tasks: run.yml
  when:
    - __monitoring_wanted | length > 0
    - monitoring_ready

- name: Stop the monitoring services that are disabled
  ansible.builtin.systemd:
    name: "{{ item }}.service"
    state: stopped
    enabled: false
  loop: "{{ __monitoring_to_stop }}"
