---
# Part of add_node.yml and remove_node.yml: writes the list of cluster members to the nodes in pgmahout_described.
- name: Cluster description
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Copy the cluster description to the selected nodes
      ansible.builtin.import_role:
        name: tools
        tasks_from: files
      vars:
        tools_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        tools_units: "{{ cluster_state_probe.units }}"
        tools_files_known: "{{ cluster_state_files_known }}"
        # pgmahout_described lists the nodes that get the cluster description now; empty means all.
        tools_manifest: >-
          {{ cluster_facts_result.msg.hosts[inventory_hostname].files
          if inventory_hostname in pgmahout_described | default(ansible_play_hosts_all, true)
          else cluster_facts_result.msg.hosts[inventory_hostname].files | rejectattr('destination', 'equalto',
          cluster_facts_result.msg.hosts[inventory_hostname].layout.etc ~ '/cluster.json') | list }}
        tools_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"
