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
        Commits on {{ adoption_host }} would wait while its standby restarts and gets the node's name. Empty
        synchronous_standby_names there and reload; the cluster sets its own.
    - holds: "{{ __adoption_answer.can_be_copied }}"
      otherwise: >-
        Before its standby is taken over {{ adoption_host }} needs {{ adoption_address }} in listen_addresses, and for
        each node two max_wal_senders and one of max_replication_slots.
  loop_control:
    label: "{{ inventory_hostname }}"
