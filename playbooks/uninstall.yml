---
# Removes pgmahout from all nodes. The primary keeps all data, as a plain PostgreSQL at its own address and port:
#   ansible-playbook -i INVENTORY playbooks/uninstall.yml [-e confirm=uninstall] [--check]
# With -e destroy=NAME, the cluster's name, it deletes the data on all nodes too. A second run resumes.
- name: Look for an earlier run
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Read what an earlier run has chosen
      ansible.builtin.import_role:
        name: uninstall
        tasks_from: look

    # A cluster that is to be destroyed need not be healthy.
    - name: Decide whether the servers are probed
      ansible.builtin.set_fact:
        uninstall_skips_probe: "{{ uninstall_begun or destroy is defined }}"

- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Remove pgmahout
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars:
    __removal_name: "{{ cluster_facts_result.msg.cluster.name }}"
    __removal_primary: "{{ uninstall_kept if uninstall_skips_probe else cluster_state_primary }}"
  tasks:
    - name: Check the cluster's name
      ansible.builtin.assert:
        that: destroy | string == __removal_name
        fail_msg: Nothing was changed. To delete all data, destroy must be the name of the inventory's cluster.
        quiet: true
      when: destroy is defined

    - name: Check that the primary runs
      ansible.builtin.assert:
        that: cluster_state_seen.primaries | length == 1
        fail_msg: Nothing was changed. No primary runs, so it is not certain which data must stay. See pgmahout status.
        quiet: true
      when: not uninstall_skips_probe

    - name: Ask for confirmation
      ansible.builtin.pause:
        prompt: >-
          This ends automatic failover and backups, and closes all ports but PostgreSQL's own on
          {{ __removal_primary }}. Type uninstall
      register: __removal_typed
      when: confirm is not defined and destroy is not defined and not ansible_check_mode

    - name: Check the confirmation
      ansible.builtin.assert:
        that: confirm | default(__removal_typed.user_input | default('')) == 'uninstall'
        fail_msg: Nothing was changed. Type it when asked, or give -e confirm=uninstall.
        quiet: true
      when: destroy is not defined and not ansible_check_mode

    - name: Remove pgmahout
      ansible.builtin.include_role:
        name: uninstall
      vars:
        uninstall_rendered: "{{ cluster_facts_result.msg }}"
        uninstall_command: "{{ cluster_facts_binary }}"
        uninstall_facts: "{{ cluster_facts_machines }}"
        uninstall_primary: "{{ __removal_primary }}"
        uninstall_destroys: "{{ destroy is defined }}"
