---
# Makes the inventory's VMs on Proxmox, then the cluster on them:
#   ansible-playbook -i INVENTORY playbooks/proxmox.yml [--check]
- name: Virtual machines
  ansible.builtin.import_playbook: parts/machines.yml

- name: Apply site.yml to all nodes
  ansible.builtin.import_playbook: ../site.yml
