---
# Converts a running cluster to the stack that pgmahout_stack names:
#   ansible-playbook -i INVENTORY playbooks/convert.yml [-e confirm=patroni] [--check]
# It shows its steps first. A second run resumes the conversion, or reverts it if pgmahout_stack was set back.
- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml
  vars:
    pgmahout_converting: true

- name: Connected clients
  ansible.builtin.import_playbook: parts/clients.yml

- name: Check that the cluster can be converted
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
    - name: Check the cluster and show the steps
      ansible.builtin.include_role:
        name: conversion

    - name: Ask for confirmation
      ansible.builtin.pause:
        prompt: Type the name of the new stack
      register: __conversion_typed
      when: confirm is not defined and not ansible_check_mode

    - name: Check the confirmation
      ansible.builtin.assert:
        that:
          - confirm | default(__conversion_typed.user_input | default('')) == cluster_facts_stack
        fail_msg: Nothing was changed. Type it when asked, or give -e confirm={{ cluster_facts_stack }}.
        quiet: true
      when: not ansible_check_mode

- name: Preflight
  ansible.builtin.import_playbook: parts/preflight.yml

- name: Packages
  ansible.builtin.import_playbook: parts/packages.yml
  when: not ansible_check_mode

# Once the conversion has begun, the ports of both stacks are open, and a description may no longer name the old ones.
- name: Firewall, for both stacks
  ansible.builtin.import_playbook: parts/firewall.yml
  when:
    - not ansible_check_mode
    - "'/etc/pgmahout/converting' not in cluster_state_probe.files"

- name: The etcd cluster
  ansible.builtin.import_playbook: parts/etcd.yml
  when: not ansible_check_mode

- name: Start the conversion
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars: *conversion
  tasks:
    - name: Mark the conversion as started and pause failover
      ansible.builtin.include_role:
        name: conversion
        tasks_from: begin
      when: not ansible_check_mode

# With the stack pgpool the guards release the virtual IP unless Pgpool-II runs, so they get that description last.
- name: The pgmahout package, and the cluster description if the new stack is Patroni
  ansible.builtin.import_playbook: parts/tools.yml
  vars:
    pgmahout_described: "{{ [] if cluster_facts_stack == 'patroni' else ['nobody'] }}"
  when: not ansible_check_mode

- name: Stop the old cluster manager and convert the standbys
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars: *conversion
  tasks:
    - name: Stop the old cluster manager and convert the standbys
      ansible.builtin.include_role:
        name: conversion
        tasks_from: standbys
      when: not ansible_check_mode

- name: Pgpool-II
  ansible.builtin.import_playbook: parts/pgpool.yml
  when: not ansible_check_mode

- name: Cluster description
  ansible.builtin.import_playbook: parts/description.yml
  when: not ansible_check_mode

- name: Convert the primary
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars: *conversion
  tasks:
    - name: Convert the primary
      ansible.builtin.include_role:
        name: conversion
        tasks_from: primary
      when: not ansible_check_mode

- name: Apply site.yml to all nodes
  ansible.builtin.import_playbook: ../site.yml
  when: not ansible_check_mode
