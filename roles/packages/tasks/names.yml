---
- name: Load the package names
  ansible.builtin.include_vars:
    file: "{{ __packages_family }}.yml"

- name: Set the list of required packages
  ansible.builtin.set_fact:
    packages_names: "{{ __packages_names }}"
