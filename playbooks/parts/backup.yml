---
- name: Backup host
  hosts: all:!postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [backup]
  vars:
    __backup_rendered: "{{ hostvars[groups['postgres'] | first].cluster_facts_result.msg }}"
  tasks:
    - name: Set up the backup repository on this host
      ansible.builtin.include_role:
        name: backup_host
      vars:
        backup_host_wanted: "{{ __backup_rendered.backup_host }}"
        backup_host_cluster: "{{ __backup_rendered.cluster }}"
        backup_host_node_home: "{{ __backup_rendered.hosts[groups['postgres'] | first].layout.postgres_home }}"
      when:
        - __backup_rendered.backup_host is defined
        - __backup_rendered.backup_host.host in [inventory_hostname, ansible_host | default('')]

- name: Backups
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [backup]
  vars:
    __backup_keepers: >-
      {{ groups['all'] | map('extract', hostvars) | selectattr('backup_host_trust', 'defined')
      | map(attribute='backup_host_trust') | list if cluster_facts_result.msg.backup_host is defined else [{}] }}
  pre_tasks:
    - name: Check that the backup host is in the inventory
      ansible.builtin.assert:
        that: __backup_keepers | length > 0 or ansible_limit is defined
        fail_msg: >-
          pgmahout_backup_target names {{ (cluster_facts_result.msg.backup_host | default({})).host | default('') }},
          and no host outside of the group postgres has that name or ansible_host. Enter it in the inventory, in a
          group of its own.
        quiet: true
      when: cluster_facts_result.msg.backup_host is defined
  roles:
    - role: backup
      when: cluster_facts_node.has_server
      vars:
        backup_wanted: "{{ cluster_facts_result.msg.cluster.backup is defined }}"
        backup_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        backup_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        backup_archive_directory: "{{ cluster_facts_result.msg.cluster.postgresql.archive_directory }}"
        backup_test_directory: "{{ cluster_facts_result.msg.cluster.backup.test_directory | default('') }}"
        backup_directory: "{{ cluster_facts_node.repository | default('') }}"
        backup_hands_over: >-
          {{ '/var/lib/pgmahout/own_repository' in cluster_state_probe.files
          and backup_directory not in cluster_state_probe.files }}
        backup_files_known: "{{ cluster_state_files_known }}"
        backup_units: "{{ cluster_state_probe.units }}"
        backup_primary: "{{ cluster_state_primary }}"
        backup_keeper: "{{ (__backup_keepers + [{}]) | first }}"
        backup_ready: "{{ not ansible_check_mode or 'pgbackrest' in cluster_state_probe.packages }}"
