---
- name: Standbys
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [standbys]
  roles:
    - role: standbys
      when: cluster_facts_node.has_server and not cluster_state_follows
      vars:
        standbys_command: "{{ cluster_facts_binary }}"
        standbys_facts: "{{ cluster_facts_machines }}"
        standbys_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        standbys_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        standbys_primary: "{{ cluster_state_primary }}"
        standbys_name_primary: "{{ cluster_state_adopted_standbys | default([]) | length > 0 }}"
        standbys_ready: "{{ not (ansible_check_mode and cluster_state_is_bare) }}"
        standbys_allow_other_sorting: "{{ allow_other_sorting | default(false) | bool }}"
        standbys_replace: "{{ pgmahout_replace_data | default(false) | bool }}"
        # A delayed standby does not stream while it works off its backlog.
        standbys_streaming: >-
          {{ cluster_state_probe.server['receiving' if cluster_facts_node.is_backend else 'in_recovery']
          | default(false) }}
        standbys_units: "{{ cluster_state_probe.units }}"
        standbys_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"
  tasks:
    - name: Remove the WAL of a witness that has become a server
      ansible.builtin.file:
        path: /var/lib/pgmahout/{{ item }}
        state: absent
      become: true
      become_user: postgres
      vars:
        ansible_remote_tmp: /tmp # nothing is left in that user's home
      loop: [witness, witness.json]
      when:
        - cluster_facts_node.has_server
        - "'/var/lib/pgmahout/witness.json' in cluster_state_probe.files"

    - name: Adopt the server, now that the other nodes are its standbys
      ansible.builtin.include_role:
        name: adoption
        tasks_from: take_over
        apply:
          tags: [standbys]
      vars:
        adoption_host: "{{ cluster_state_adopted }}"
        adoption_standbys: "{{ cluster_state_adopted_standbys }}"
        adoption_address: "{{ cluster_facts_result.msg.hosts[cluster_state_adopted].node.address }}"
        adoption_cluster: "{{ cluster_facts_result.msg.cluster }}"
        adoption_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        adoption_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        adoption_restart: "{{ pgmahout_adopt_restart | default(false) | bool }}"
        adoption_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"
      when:
        - cluster_state_adopted | default('') | length > 0
        - not adoption_is_done | default(false)
