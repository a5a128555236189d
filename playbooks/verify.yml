---
# Verifies that the cluster matches the inventory, and changes nothing:
#   ansible-playbook -i INVENTORY playbooks/verify.yml [--check]
- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml
  vars:
    upgrade_may_be_open: true

- name: Verify
  ansible.builtin.import_playbook: parts/proof.yml
  vars:
    pgmahout_prove_in_check_mode: true
