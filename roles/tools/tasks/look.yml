---
- name: Find the node package
  ansible.builtin.import_tasks: package.yml

- name: Read the package's architecture and dependencies
  ansible.builtin.command:
    argv: [dpkg-deb, --show, --showformat, "{{ __tools_format }}", "{{ __tools_file }}"]
  register: __tools_shown
  changed_when: false
  check_mode: false
  failed_when: false # a non-Debian controller cannot read them; the installation then reports problems
  delegate_to: localhost
  become: false
  when: __tools_extension == 'deb'

- name: Record the package's dependencies
  ansible.builtin.set_fact:
    tools_needs: "{{ __tools_shown.stdout_lines[1] | default('') }}"

- name: Check that the package suits this node
  ansible.builtin.include_tasks: fit.yml
  vars:
    __tools_fields: "{{ __tools_shown.stdout_lines }}"
  when: __tools_shown.rc | default(1) == 0
