---
- name: Check that the inventory has the node
  ansible.builtin.assert:
    that:
      - membership_node in groups['postgres']
    fail_msg: >-
      Nothing was changed. Name a host of the group postgres with -e node=NAME; there are {{ groups['postgres'] |
      join(', ') }}.
    quiet: true
  run_once: true

- name: Check that the cluster is healthy without the node
  ansible.builtin.assert:
    that:
      - cluster_state_seen.primaries | length == 1
      - membership_node not in cluster_state_seen.primaries
      - __membership_absent | length == 0
    fail_msg: >-
      Nothing was changed. Before a node joins, another node must be primary and all the rest must stream from it; now
      the primary is {{ cluster_state_seen.primaries | join(', ') | default('nobody', true) }}, and these do not stream:
      {{ __membership_absent | join(', ') | default('none', true) }}. See pgmahout status.
    quiet: true
  run_once: true

- name: Check that the node holds no data that would be lost
  ansible.builtin.assert:
    that:
      - __membership_state.data in ['missing', 'empty'] or __membership_state.standby | bool
      - __membership_state.fence | length == 0
    fail_msg: >-
      Nothing was changed. {{ membership_node }} holds data of a cluster {{ '(it is fenced: ' ~ __membership_state.fence
      ~ ')' if __membership_state.fence | length > 0 else 'and is no standby' }}: this playbook is for new machines.
      Bring a former node back with pgmahout rejoin {{ membership_node }}.
    quiet: true
  run_once: true
