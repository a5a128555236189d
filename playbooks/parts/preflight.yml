---
- name: Preflight
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [preflight]
  roles:
    - role: preflight
      vars:
        preflight_cluster: "{{ cluster_facts_result.msg.cluster }}"
        preflight_node: "{{ cluster_facts_result.msg.hosts[inventory_hostname].node }}"
        preflight_interface: >-
          {{ cluster_facts_machine.devices[cluster_facts_result.msg.hosts[inventory_hostname].node.address]
          | default('') }}
        preflight_probe: "{{ cluster_state_probe }}"
        preflight_own_package: "{{ pgmahout_package | default('') | length > 0 }}"
  tasks:
    - name: Check that the node package exists and can run
      ansible.builtin.include_role:
        name: tools
        tasks_from: look
        apply:
          tags: [preflight]
      vars:
        tools_package: "{{ pgmahout_package | default('') }}"

    - name: Check that the packages are available
      ansible.builtin.include_role:
        name: packages
        tasks_from: look
        apply:
          tags: [preflight]
      vars:
        packages_postgresql_version: "{{ cluster_facts_postgresql_version }}"
        packages_pgpool_version: "{{ cluster_facts_pgpool_version }}"
        packages_stack: "{{ cluster_facts_stack | default('pgpool') }}"
        packages_repository: "{{ cluster_facts_result.msg.cluster.repository }}"
        packages_further: "{{ cluster_facts_further_packages }}"
        packages_needs: "{{ tools_needs }}"
      when: >-
        cluster_state_is_bare
        or cluster_facts_further_packages | difference(cluster_state_probe.packages | list) | length > 0

    - name: Check that nftables can take our rules
      ansible.builtin.include_role:
        name: firewall
        tasks_from: look
        apply:
          tags: [preflight]
      when:
        - cluster_state_probe.firewall == 'nftables'
        - cluster_facts_result.msg.cluster.firewall in ['auto', 'nftables']

    - name: Check that the database locales are available
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: look_for_locales
        apply:
          tags: [preflight]
      vars:
        postgresql_locales: >-
          {{ cluster_facts_result.msg.databases | selectattr('locale', 'defined') | map(attribute='locale') | unique
          | list }}
      when: postgresql_locales | length > 0

    - name: Check the directories of the tablespaces and the WAL
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: look_for_tablespaces
        apply:
          tags: [preflight]
      vars:
        postgresql_tablespaces: >-
          {{ pgmahout_tablespaces | default([])
          + [cluster_facts_result.msg.cluster.postgresql.wal_directory | default('')] | select | list }}
      when: postgresql_tablespaces | length > 0

    - name: Validate the configuration where PostgreSQL is installed
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: try
        apply:
          tags: [preflight]
      vars:
        postgresql_cluster: "{{ cluster_facts_result.msg.cluster }}"
        postgresql_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        postgresql_files_known: "{{ cluster_state_files_known }}"
        postgresql_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
      # A preloaded library may come with a missing package. The role validates again before it copies.
      when:
        - not cluster_state_is_bare
        - cluster_facts_further_packages | difference(cluster_state_probe.packages | list) | length == 0
