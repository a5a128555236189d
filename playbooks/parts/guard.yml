---
- name: The pgmahout services
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [guard]
  roles:
    - role: guard
      # Without Pgpool-II's watchdog, only the standbys can show the guard that a primary is not isolated. A server that
      # was just adopted already has clients, so its guard starts after Pgpool-II.
      when: cluster_state_adopted | default('') | length == 0 or pgmahout_pgpool_runs | default(false)
      vars:
        guard_cluster: "{{ cluster_facts_result.msg.cluster }}"
        guard_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        guard_primary: "{{ cluster_state_primary }}"
        guard_synchronous_names: >-
          {{ cluster_facts_result.msg.hosts[inventory_hostname].node.synchronous_standby_names }}
        guard_units: "{{ cluster_state_probe.units }}"
        guard_ready: "{{ not (ansible_check_mode and cluster_state_is_bare) }}"
