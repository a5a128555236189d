---
- name: Load the package names
  ansible.builtin.include_tasks: names.yml

# Only with apt. On EL, "pgmahout preflight" checks the sources as far as it can.
- name: Try the installation
  ansible.builtin.include_tasks: try.yml
  vars:
    __packages_untouched: Nothing was changed.
  when: __packages_family == 'debian'
