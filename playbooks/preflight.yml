---
# Checks that the machines and the network are fit for the inventory, and changes nothing:
#   ansible-playbook -i INVENTORY playbooks/preflight.yml
- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Preflight
  ansible.builtin.import_playbook: parts/preflight.yml
