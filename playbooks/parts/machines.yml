---
# Makes the missing VMs, if the inventory names a Proxmox. __machines_words are further options of the command.
- name: Node settings
  ansible.builtin.import_playbook: settings.yml
  when: pgmahout_proxmox_url | default('') | length > 0

- name: Virtual machines on Proxmox
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __machines_node: "{{ (groups['postgres'] | default([]) + ['localhost']) | first }}"
  tasks:
    - name: Make the VMs
      when: hostvars[__machines_node].pgmahout_proxmox_url | default('') | length > 0
      block:
        - name: Create and start the VMs, and pin their host keys
          ansible.builtin.include_role:
            name: operation
          vars:
            operation_name: machines
            operation_words: "{{ ['create'] + __machines_words | default([]) }}"
            operation_command: >-
              {{ pgmahout_command | default('') or hostvars[__machines_node].pgmahout_command | default('') }}
            operation_timeout: 11000

        - name: End the preview
          ansible.builtin.fail:
            msg: The plan for Proxmox is shown above. The other steps cannot be checked until the VMs run.
          when:
            - ansible_check_mode
            - not operation_nothing_to_do
