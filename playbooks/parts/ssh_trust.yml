---
- name: SSH trust between the nodes
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [ssh]
  roles:
    - role: ssh_trust
      vars:
        ssh_trust_home: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout.postgres_home }}"
        ssh_trust_command: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout.libexec }}/node"
        ssh_trust_linger: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout.linger }}"
        ssh_trust_user_exists: "{{ not (ansible_check_mode and cluster_state_is_bare) }}"
        ssh_trust_files_known: "{{ cluster_state_files_known }}"
        # A node may send from the virtual IP while it holds it.
        ssh_trust_addresses: >-
          {{ cluster_facts_result.msg.cluster.nodes | map(attribute='address') | list
          + [cluster_facts_result.msg.cluster.vip] | select | list }}
