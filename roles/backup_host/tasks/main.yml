---
- name: Gather the host's facts
  ansible.builtin.setup:
    gather_subset: ["!all"]
  register: __backup_host_looked
  ignore_unreachable: true
  any_errors_fatal: false

- name: Default to the keys that the nodes already have
  ansible.builtin.set_fact:
    backup_host_trust: {}

- name: Set up the backup repository
  ansible.builtin.include_tasks: install.yml
  when: not __backup_host_looked.unreachable | default(false)
