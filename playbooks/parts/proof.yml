---
# Part of site.yml, add_node.yml and verify.yml.
- name: Verify
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [verify]
  roles:
    - role: verify
      when: not cluster_state_follows | default(false) or pgmahout_prove_in_check_mode | default(false)
      vars:
        verify_command: "{{ cluster_facts_binary }}"
        verify_in_check_mode: "{{ pgmahout_prove_in_check_mode | default(false) | bool }}"
        verify_facts: "{{ cluster_facts_machines }}"
