---
# Reboots the hosts one at a time, the primary's after a switchover:
#   ansible-playbook -i INVENTORY playbooks/rolling_reboot.yml [-e nodes=NAME,NAME | -e nodes=waiting] [--check]
# "pgmahout reboot" shows the steps, asks, and runs this. It stops at the first node that does not come back.
- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Plan the order of the reboots
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __reboot_nodes: "{{ nodes | default('all') }}"
  tasks:
    - name: Reject variables meant for other playbooks
      ansible.builtin.assert:
        that:
          - node is not defined
        fail_msg: Nothing was changed. Name the hosts to reboot with -e nodes=NAME,NAME, not with node.
        quiet: true

    - name: Run pgmahout reboot as a dry run
      ansible.builtin.include_role:
        name: operation
      vars:
        operation_name: reboot
        operation_only_look: true
        operation_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        operation_words: >-
          {{ ['--playbook', playbook_dir | dirname ~ '/site.yml']
          + {'all': [], 'waiting': ['--waiting']}[__reboot_nodes] | default(__reboot_nodes | split(',')) }}

    - name: List the hosts in their order
      ansible.builtin.add_host:
        name: "{{ item.node }}"
        groups: [pgmahout_rebooted]
        update_successor: "{{ operation_answer.to if item.node == operation_answer.from else '' }}"
        update_keeps_primary: "{{ operation_answer['update'].keeps_primary | default(false) }}"
      changed_when: false
      loop: "{{ operation_answer['update'].nodes }}"
      loop_control:
        label: "{{ item.node }}"

- name: Reboot one host at a time
  hosts: pgmahout_rebooted
  serial: 1
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Reboot the host, and wait until it is back in service
      ansible.builtin.include_role:
        name: update
        tasks_from: reboot
      vars:
        update_cluster: "{{ cluster_facts_result.msg.cluster }}"
        update_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        update_command: "{{ pgmahout_command | default('') }}"
      when: not ansible_check_mode
