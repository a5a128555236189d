---
# Stopping the service removes the rules. An interrupted run may have removed the service already.
- name: Stop the service that loads the rules for internal ports
  ansible.builtin.systemd:
    name: "{{ __firewall_internal_unit_file | basename }}"
    state: stopped
    enabled: false
  when: __firewall_internal_unit_file in firewall_files_known

- name: Remove the rules for internal ports
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - "{{ __firewall_internal_unit_file }}"
    - "{{ __firewall_internal_file }}"
  notify: Forget the service of the rules for internal ports
