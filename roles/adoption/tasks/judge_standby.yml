---
- name: Check the standby and its primary
  ansible.builtin.assert:
    that: item.holds | bool
    fail_msg: "The servers were not touched. {{ item.otherwise }}"
    quiet: true
  loop:
    - holds: "{{ __adoption_own_answer.streams }}"
      otherwise: >-
        The standby on {{ inventory_hostname }} does not stream; its log says why. Repair it, or remove it
        (pg_dropcluster --stop), to have it cloned again.
    - holds: "{{ not __adoption_own_answer.delayed }}"
      otherwise: >-
        The standby on {{ inventory_hostname }} is a delayed standby, which a node cannot be. Reset its
        recovery_min_apply_delay, or use another host for the cluster.
    - holds: "{{ not __adoption_answer.synchronous }}"
      otherwise: >-
        Commits on {{ adoption_host }} would wait while its standby restarts with the node's name as application_name.
        Clear synchronous_standby_names on the primary and reload; the cluster sets its own value.
    - holds: "{{ __adoption_answer.can_be_copied }}"
      otherwise: >-
        Before its standby can be adopted, {{ adoption_host }} needs {{ adoption_address }} in listen_addresses,
        max_wal_senders of at least two per node, and max_replication_slots of at least one per node.
  loop_control:
    label: "{{ inventory_hostname }}"
