---
# ansible-playbook -i INVENTORY playbooks/switchover.yml -e to=postgres2; without -e to whoever is best.
- name: The settings of the nodes
  ansible.builtin.import_playbook: settings.yml

- name: Switch over
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  pre_tasks:
    # Else whoever is best would take the place, and not the node that was meant.
    - name: Refuse the word of the other playbooks
      ansible.builtin.assert:
        that:
          - node is not defined
        fail_msg: Nothing was changed. Say who is to be primary with -e to=NAME, not with node.
        quiet: true

    - name: Expect pgmahout
      ansible.builtin.import_role:
        name: tools
        tasks_from: controller
      vars:
        tools_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
  roles:
    - role: operation
      vars:
        operation_name: switchover
        operation_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        operation_words: "{{ ['--to', to] if to is defined else [] }}"
