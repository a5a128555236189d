---
- name: HAProxy
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [haproxy]
  roles:
    - role: haproxy
      vars:
        haproxy_wanted: "{{ cluster_facts_result.msg.cluster.proxy is defined }}"
        haproxy_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        haproxy_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        haproxy_files_known: "{{ cluster_state_files_known }}"
        haproxy_units: "{{ cluster_state_probe.units }}"
        haproxy_ready: "{{ not ansible_check_mode or 'haproxy' in cluster_state_probe.packages }}"
