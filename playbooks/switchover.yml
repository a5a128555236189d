---
# ansible-playbook -i INVENTORY playbooks/switchover.yml -e to=postgres2; without -e to the best standby is chosen.
# A logical slot that would be lost needs -e allow_slot_loss=true.
# -e end_transactions=true ends long transactions of PgBouncer's clients, which would otherwise prevent the change.
- name: Node settings
  ansible.builtin.import_playbook: parts/settings.yml

- name: Switch over
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  pre_tasks:
    # Otherwise the best standby would be promoted instead of the intended node.
    - name: Reject variables meant for other playbooks
      ansible.builtin.assert:
        that:
          - node is not defined
        fail_msg: Nothing was changed. Name the new primary with -e to=NAME, not with node.
        quiet: true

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
        operation_name: switchover
        operation_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        operation_words: "{{ ['--to', to] if to is defined else [] }}"
