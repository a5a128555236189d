---
# ansible-playbook -i INVENTORY playbooks/rejoin.yml -e node=postgres1
- name: Node settings
  ansible.builtin.import_playbook: parts/settings.yml

- name: Rejoin
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  pre_tasks:
    - name: Check that pgmahout is installed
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
        operation_name: rejoin
        operation_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        operation_words: "{{ [node | mandatory('say which with -e node=NAME')] }}"
