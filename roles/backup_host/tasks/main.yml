---
- name: Look at the host's system
  ansible.builtin.setup:
    gather_subset: ["!all"]
  register: __backup_host_looked
  ignore_unreachable: true
  any_errors_fatal: false

- name: Have the nodes keep what they know of it
  ansible.builtin.set_fact:
    backup_host_trust: {}

- name: Make it the place of the backups
  ansible.builtin.include_tasks: install.yml
  when: not __backup_host_looked.unreachable | default(false)
