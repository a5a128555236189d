---
- name: Monitoring
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [monitoring]
  roles:
    - role: monitoring
      vars:
        monitoring_cluster: "{{ cluster_facts_result.msg.cluster }}"
        monitoring_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        monitoring_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        monitoring_files_known: "{{ cluster_state_files_known }}"
        monitoring_units: "{{ cluster_state_probe.units }}"
        monitoring_primary: "{{ cluster_state_primary }}"
        monitoring_ready: "{{ not ansible_check_mode or 'prometheus-node-exporter' in cluster_state_probe.packages }}"
