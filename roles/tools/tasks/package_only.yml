---
- name: Find the node package
  ansible.builtin.import_tasks: package.yml

- name: Install the pgmahout package
  ansible.builtin.import_tasks: install.yml

- name: Restart the pgmahout services
  ansible.builtin.meta: flush_handlers
