---
- name: PgBouncer
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [pgbouncer]
  roles:
    - role: pgbouncer
      vars:
        pgbouncer_wanted: "{{ cluster_facts_result.msg.cluster.pooler is defined }}"
        pgbouncer_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        pgbouncer_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        pgbouncer_files_known: "{{ cluster_state_files_known }}"
        pgbouncer_units: "{{ cluster_state_probe.units }}"
        pgbouncer_ready: "{{ not ansible_check_mode or 'pgbouncer' in cluster_state_probe.packages }}"
