---
# Runs before any file is copied: new password files would lock out all logins while the servers have the old passwords.
- name: Passwords
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [tools, postgresql, pgpool]
  roles:
    - role: passwords
      when:
        - cluster_state_exists
        - not cluster_state_follows
        - cluster_state_adopted | default('') | length == 0
        # If no server runs, the password files are copied with the other files.
        - cluster_state_probe.server.in_recovery is defined
        # The same on a delayed standby, which gets the new passwords late.
        - cluster_facts_node.is_backend
        - hostvars[cluster_state_primary].cluster_state_probe.server.in_recovery is defined
      vars:
        passwords_cluster: "{{ cluster_facts_result.msg.cluster }}"
        passwords_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        passwords_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
        passwords_users: "{{ cluster_facts_result.msg.users }}"
        passwords_primary: "{{ cluster_state_primary }}"
        passwords_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"
