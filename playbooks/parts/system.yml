---
- name: System
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [system]
  roles:
    - role: system
      vars:
        system_data_directory: "{{ cluster_facts_result.msg.cluster.postgresql.data_directory }}"
        system_archive_directory: "{{ cluster_facts_result.msg.cluster.postgresql.archive_directory }}"
        system_wal_directory: "{{ cluster_facts_result.msg.cluster.postgresql.wal_directory | default('') }}"
        system_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        system_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        system_units: "{{ cluster_state_probe.units }}"
        system_files_known: "{{ cluster_state_files_known }}"
