---
# Part of "pgmahout upgrade prepare", which gives upgrade_record and upgrade_packages.
- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: facts.yml
  vars:
    upgrade_may_be_open: true

- name: Packages and files of the new version
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Render the files of the new version
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: render
      vars:
        upgrade_command: "{{ cluster_facts_binary }}"
        upgrade_machines: "{{ cluster_facts_machines }}"

    - name: Install the packages of the new version
      ansible.builtin.include_role:
        name: packages
      vars:
        packages_postgresql_version: "{{ upgrade_record.to | string }}"
        packages_pgpool_version: "{{ cluster_facts_pgpool_version }}"
        packages_stack: "{{ cluster_facts_stack }}"
        packages_repository: "{{ cluster_facts_result.msg.cluster.repository }}"
        packages_further: >-
          {{ upgrade_packages + upgrade_result.msg.hosts[inventory_hostname].layout.extension_packages | default([]) }}
        packages_installed: "{{ cluster_state_probe.packages }}"

    - name: Keep the files of both versions
      ansible.builtin.include_role:
        name: upgrade
      vars:
        upgrade_host: "{{ cluster_facts_result.msg.hosts[inventory_hostname] }}"
        upgrade_new_host: "{{ upgrade_result.msg.hosts[inventory_hostname] }}"
        upgrade_old_data_directory: "{{ cluster_facts_result.msg.cluster.postgresql.data_directory }}"

- name: Firewall, with the port of the version that does not serve
  ansible.builtin.import_playbook: firewall.yml
  vars:
    upgrade_ports: ["{{ upgrade_record.port }}"]

- name: Make the files last
  ansible.builtin.import_playbook: flush.yml
