---
# Replaces a destroyed machine with a new one of the same name and address:
#   ansible-playbook -i INVENTORY playbooks/replace_node.yml -e node=postgres3 [--check --diff]
# On Proxmox it makes the VM. Elsewhere, verify the new host key and add it to the controller's known_hosts first. The
# nodes take the key from there and drop the old machine's keys.
- name: The node's VM
  ansible.builtin.import_playbook: parts/machines.yml
  vars:
    __machines_words: [--replace, --node, "{{ node | default('') }}"]

- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Connected clients
  ansible.builtin.import_playbook: parts/clients.yml

- name: Check that the node can join again
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check the cluster and the new machine
      ansible.builtin.import_role:
        name: membership
        tasks_from: joining
      vars:
        membership_node: "{{ node | default('') }}"

- name: Apply site.yml to all nodes
  ansible.builtin.import_playbook: ../site.yml
