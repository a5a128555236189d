---
- name: Find the node package
  ansible.builtin.import_tasks: package.yml

- name: Read the package's dependencies
  ansible.builtin.command:
    argv: [dpkg-deb, --field, "{{ __tools_file }}", Depends]
  register: __tools_depends
  changed_when: false
  check_mode: false
  failed_when: false # a non-Debian controller cannot read them; the installation then reports problems
  delegate_to: localhost
  become: false
  run_once: true
  when: __tools_extension == 'deb'

- name: Record the package's dependencies
  ansible.builtin.set_fact:
    tools_needs: "{{ __tools_depends.stdout | default('', true) }}"
