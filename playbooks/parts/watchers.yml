---
# Runs after the nodes, so that an unreachable monitoring host cannot block changes to them.
- name: Prometheus on separate hosts
  hosts: all:!postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [monitoring]
  # Play variables, so that handlers see them too.
  vars:
    __watchers_node: "{{ hostvars[groups['postgres'] | first] }}"
    watcher_cluster: "{{ __watchers_node.cluster_facts_result.msg.cluster }}"
    watcher_layout: >-
      {{ (__watchers_node.cluster_facts_result.msg.hosts.values() | selectattr('node.has_server') | first).layout }}
    watcher_machines: "{{ __watchers_node.cluster_facts_machines }}"
    watcher_command: "{{ __watchers_node.cluster_facts_binary }}"
    watcher_closes_ports: "{{ __watchers_node.pgmahout_close_internal_ports | default(true) | bool }}"
    watcher_secure_logging: "{{ __watchers_node.pgmahout_secure_logging | default(true) | bool }}"
  tasks:
    # The inventory may use a group of that name for another purpose.
    - name: Skip the hosts that do not monitor the cluster
      ansible.builtin.meta: end_host
      when: >-
        inventory_hostname not in groups['monitoring'] | default([])
        or (watcher_cluster.monitoring | default({})).kind | default('off') != 'exporters'

    - name: Monitor the cluster from this host
      ansible.builtin.include_role:
        name: watcher
