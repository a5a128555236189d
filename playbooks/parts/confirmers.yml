---
# Runs before the nodes get a description with a new tag. From then on no failover asks that standby, so no commit may
# depend on it any more.
- name: Commits without the newly tagged standbys
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [tools]
  tasks:
    - name: Let the other standbys acknowledge every commit
      ansible.builtin.include_role:
        name: membership
        tasks_from: narrow
        apply:
          tags: [tools]
      vars:
        membership_cluster: "{{ cluster_facts_result.msg.cluster }}"
        membership_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        membership_primary: "{{ cluster_state_primary }}"
        membership_confirmers: "{{ cluster_facts_confirmers }}"
        membership_synchronous_names: >-
          {{ cluster_facts_result.msg.hosts[inventory_hostname].node.synchronous_standby_names }}
      when:
        - cluster_state_seen.narrows
        - inventory_hostname == cluster_state_primary
        - not ansible_check_mode

    - name: Say what a real run would do
      ansible.builtin.debug:
        msg: Would let only the other standbys acknowledge commits, and wait until they have all that was acknowledged.
      changed_when: true
      when:
        - cluster_state_seen.narrows
        - inventory_hostname == cluster_state_primary
        - ansible_check_mode
