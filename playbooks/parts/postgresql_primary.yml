---
- name: PostgreSQL and its primary
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [postgresql]
  pre_tasks:
    - name: Prepare the server for adoption
      ansible.builtin.include_role:
        name: adoption
        tasks_from: prepare
        apply:
          tags: [postgresql]
      vars:
        adoption_host: "{{ cluster_state_adopted }}"
        adoption_standbys: "{{ cluster_state_adopted_standbys }}"
        adoption_address: "{{ cluster_facts_result.msg.hosts[cluster_state_adopted].node.address }}"
        adoption_cluster: "{{ cluster_facts_result.msg.cluster }}"
        adoption_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        adoption_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        adoption_addresses: >-
          {{ cluster_facts_result.msg.hosts.values() | map(attribute='node.address') | list + ['127.0.0.1', '::1'] }}
      when: cluster_state_adopted | default('') | length > 0

    # The stage "follow" removes it, in this run or in one that repeats it.
    - name: Note that the other site may lead this new one
      ansible.builtin.copy:
        dest: /var/lib/pgmahout/new_site
        content: ""
        mode: "0644"
      register: __new_site
      when:
        - cluster_facts_result.msg.cluster.other_site is defined
        - not cluster_state_exists or '/var/lib/pgmahout/new_site' in cluster_state_probe.files
        - not ansible_check_mode
  roles:
    - role: postgresql
      vars:
        postgresql_cluster: "{{ cluster_facts_result.msg.cluster }}"
        postgresql_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        postgresql_files_known: "{{ cluster_state_files_known }}"
        postgresql_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        postgresql_users: "{{ cluster_facts_result.msg.users }}"
        postgresql_databases: "{{ cluster_facts_result.msg.databases }}"
        postgresql_extensions: "{{ cluster_facts_result.msg.extensions }}"
        postgresql_tablespaces: >-
          {{ pgmahout_tablespaces | default([])
          + [cluster_facts_result.msg.cluster.postgresql.wal_directory | default('')] | select | list }}
        postgresql_primary: "{{ cluster_state_primary }}"
        postgresql_is_adopted: "{{ cluster_state_probe.adopting | default(false) }}"
        postgresql_cluster_exists: "{{ cluster_state_exists }}"
        postgresql_data: "{{ cluster_state_probe.data }}"
        postgresql_left_alone: "{{ cluster_state_probe.left_alone | default([]) }}"
        # While the other site leads, another unit runs the server, and pgmahout-heal reloads it.
        postgresql_server: "{{ {} if cluster_state_follows else cluster_state_probe.server }}"
        postgresql_units: "{{ cluster_state_probe.units }}"
        postgresql_read_only: "{{ __new_site.dest is defined }}"
        postgresql_ready: "{{ not (ansible_check_mode and cluster_state_is_bare) }}"
        postgresql_lacks_packages: >-
          {{ ansible_check_mode
          and cluster_facts_further_packages | difference(cluster_state_probe.packages | list) | length > 0 }}
        postgresql_restart_primary: "{{ pgmahout_restart_primary | default(false) | bool }}"
        postgresql_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"
  tasks:
    - name: Adopt the server first if its current settings do not allow cloning
      ansible.builtin.include_role:
        name: adoption
        tasks_from: take_over
        apply:
          tags: [postgresql]
      vars:
        adoption_host: "{{ cluster_state_adopted }}"
        adoption_address: "{{ cluster_facts_result.msg.hosts[cluster_state_adopted].node.address }}"
        adoption_cluster: "{{ cluster_facts_result.msg.cluster }}"
        adoption_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        adoption_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        adoption_restart: "{{ pgmahout_adopt_restart | default(false) | bool }}"
        adoption_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"
      when: adoption_restarts_first | default(false)
