---
# A cluster in use changes to the stack that pgmahout_stack names:
#   ansible-playbook -i INVENTORY playbooks/convert.yml [-e confirm=patroni] [--check]
# It shows its steps first. Run again it goes on, or goes back where pgmahout_stack was set back.
- name: Facts of the machines, the rendered files and the state of the servers
  ansible.builtin.import_playbook: facts.yml
  vars:
    pgmahout_converting: true

- name: See whether the stack can change
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars: &conversion
    conversion_cluster: "{{ cluster_facts_result.msg.cluster }}"
    conversion_host: "{{ cluster_facts_result.msg.hosts[inventory_hostname] }}"
    conversion_probe: "{{ cluster_state_probe }}"
    conversion_primary: "{{ cluster_state_primary }}"
  tasks:
    - name: See whether the stack can change
      ansible.builtin.include_role:
        name: conversion

    - name: Ask for the name
      ansible.builtin.pause:
        prompt: Type the name of the new stack
      register: __conversion_typed
      when: confirm is not defined and not ansible_check_mode

    - name: Check that it was typed
      ansible.builtin.assert:
        that:
          - confirm | default(__conversion_typed.user_input | default('')) == cluster_facts_stack
        fail_msg: Nothing was changed. Type it when asked, or give -e confirm={{ cluster_facts_stack }}.
        quiet: true
      when: not ansible_check_mode

- name: Preflight
  ansible.builtin.import_playbook: preflight.yml

- name: Packages
  ansible.builtin.import_playbook: packages.yml
  when: not ansible_check_mode

- name: Firewall, for both stacks
  ansible.builtin.import_playbook: firewall.yml
  vars:
    pgmahout_converting: true
  when: not ansible_check_mode

- name: The members of etcd
  ansible.builtin.import_playbook: etcd.yml
  when: not ansible_check_mode

- name: Begin
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars: *conversion
  tasks:
    - name: Begin
      ansible.builtin.include_role:
        name: conversion
        tasks_from: begin
      when: not ansible_check_mode

# Beside Pgpool-II the guards give the virtual IP up unless it runs, so they hear of that stack last.
- name: Our executables, and the description of a cluster with Patroni
  ansible.builtin.import_playbook: tools.yml
  vars:
    pgmahout_described: "{{ [] if cluster_facts_stack == 'patroni' else ['nobody'] }}"
  when: not ansible_check_mode

- name: End the old manager, and move the standbys
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars: *conversion
  tasks:
    - name: End the old manager, and move the standbys
      ansible.builtin.include_role:
        name: conversion
        tasks_from: standbys
      when: not ansible_check_mode

- name: Pgpool-II
  ansible.builtin.import_playbook: pgpool.yml
  when: not ansible_check_mode

- name: The cluster's description
  ansible.builtin.import_playbook: description.yml
  when: not ansible_check_mode

- name: Move the primary
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars: *conversion
  tasks:
    - name: Move the primary
      ansible.builtin.include_role:
        name: conversion
        tasks_from: primary
      when: not ansible_check_mode

- name: All that every node gets
  ansible.builtin.import_playbook: ../site.yml
  when: not ansible_check_mode
