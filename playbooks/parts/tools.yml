---
- name: The pgmahout package and the cluster description
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [tools]
  roles:
    - role: tools
      vars:
        # pgmahout_described lists the nodes that get the cluster description now; empty means all.
        __tools_known_now: >-
          {{ cluster_facts_result.msg.hosts[inventory_hostname].files
          if inventory_hostname in pgmahout_described | default(ansible_play_hosts_all, true)
          else cluster_facts_result.msg.hosts[inventory_hostname].files | rejectattr('destination', 'equalto',
          cluster_facts_result.msg.hosts[inventory_hostname].layout.etc ~ '/cluster.json') | list }}
        tools_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        tools_units: "{{ cluster_state_probe.units }}"
        tools_ready: "{{ not (ansible_check_mode and cluster_state_is_bare) }}"
        tools_former_vip: >-
          {{ cluster_state_probe.deployed.vip | default('')
          if cluster_state_probe.deployed.vip | default('') not in [cluster_facts_result.msg.cluster.vip]
          + cluster_facts_result.msg.cluster.nodes | map(attribute='address') | list else '' }}
        tools_package: "{{ pgmahout_package | default('') }}"
        tools_installed_version: "{{ cluster_state_probe.packages['pgmahout-node'] | default('') }}"
        tools_files_known: "{{ cluster_state_files_known }}"
        # The unit of a server under adoption stays unchanged until the server has restarted.
        tools_manifest: >-
          {{ __tools_known_now | rejectattr('destination', 'search', '/postgresql[^/]*[.]service[.]d/') | list
          if cluster_state_probe.adopting | default(false) else __tools_known_now }}
        tools_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"
