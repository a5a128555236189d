---
- name: Check that the cluster is healthy, and that the node holds no data that would be lost
  pgmahout_decide:
    question: joining
    of_nodes: cluster_state_probe
    given:
      node: "{{ membership_node | string }}"
  run_once: true
