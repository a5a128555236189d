---
- name: Refuse a change that needs site.yml
  pgmahout_decide:
    question: small
    of_nodes: cluster_state_probe
    given:
      cluster: "{{ cluster_state_cluster }}"
  run_once: true

- name: Check that the primary runs
  ansible.builtin.assert:
    that: cluster_state_seen.primaries | length == 1
    fail_msg: "Nothing was changed: no primary runs. See pgmahout status."
    quiet: true
  run_once: true
