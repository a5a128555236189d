---
- name: The etcd cluster
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [etcd]
  tasks:
    - name: Run etcd for Patroni
      ansible.builtin.include_role:
        name: etcd
        apply:
          tags: [etcd]
      vars:
        etcd_cluster: "{{ cluster_facts_result.msg.cluster }}"
        etcd_members: >-
          {{ cluster_facts_result.msg.hosts.values() | selectattr('layout.arbiter_service') | map(attribute='node')
          | list }}
        etcd_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        etcd_files_known: "{{ cluster_state_probe.files }}"
        etcd_units: "{{ cluster_state_probe.units }}"
      when:
        - cluster_facts_stack == 'patroni'
        - not (ansible_check_mode and cluster_state_is_bare)
