---
# A step of remove_node.yml. The new description may give the removed node's id to another server, and our services and
# Pgpool-II must agree on the ids.
- name: Stop Pgpool-II on all nodes before the node ids change
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Stop Pgpool-II on this node
      ansible.builtin.include_role:
        name: pgpool
        tasks_from: stop
      vars:
        pgpool_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
      when:
        - cluster_facts_stack == 'pgpool'
        - node in cluster_state_seen.missing
