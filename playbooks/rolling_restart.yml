---
# Restarts PostgreSQL, node by node, where a parameter needs it. The primary switches over to a standby first:
#   ansible-playbook -i INVENTORY playbooks/rolling_restart.yml [-e nodes=all | -e nodes=postgres2,postgres3] [--check]
# Nodes listed in "nodes" are restarted on every run, even if nothing is pending.
# -e in_place=true restarts the primary without a switchover; -e allow_slot_loss=true gives its logical slots up.
- name: Check the arguments
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    - name: Reject variables meant for other playbooks
      ansible.builtin.assert:
        that:
          - node is not defined
        fail_msg: Nothing was changed. Name the nodes to restart with -e nodes=NAME,NAME or -e nodes=all, not with node.
        quiet: true

- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Rolling restart
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __restart_waiting: >-
      {{ groups['postgres'] | map('extract', hostvars) | selectattr('cluster_state_probe.server.pending_restart',
      'defined') | selectattr('cluster_state_probe.server.pending_restart') | map(attribute='inventory_hostname')
      | list }}
    __restart_nodes: >-
      {{ __restart_waiting if nodes is not defined else groups['postgres'] if nodes == 'all' else nodes | split(',') }}
  tasks:
    - name: Restart the nodes
      ansible.builtin.include_role:
        name: operation
      vars:
        operation_name: restart
        operation_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        operation_words: "{{ __restart_nodes + (['--in-place'] if in_place | default(false) | bool else []) }}"
      when: __restart_nodes | length > 0
