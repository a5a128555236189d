---
- name: Pgpool-II
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [pgpool]
  roles:
    - role: pgpool
      when: cluster_facts_stack == 'pgpool'
      vars:
        pgpool_cluster: "{{ cluster_facts_result.msg.cluster }}"
        pgpool_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        pgpool_address: "{{ cluster_facts_result.msg.hosts[inventory_hostname].node.address }}"
        pgpool_backends: "{{ cluster_facts_backends }}"
        pgpool_anew: "{{ pgmahout_pgpool_anew | default(false) | bool }}"
        pgpool_serves: "{{ not cluster_state_follows | default(false) }}"
        pgpool_files_known: "{{ cluster_state_files_known }}"
        pgpool_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        pgpool_units: "{{ cluster_state_probe.units }}"
        pgpool_ready: "{{ not (ansible_check_mode and cluster_state_is_bare) }}"
        pgpool_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"
