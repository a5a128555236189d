---
# Part of the playbooks that run one command. The command gets the settings as Ansible resolves them, as with site.yml.
- name: Read the settings of the nodes
  hosts: postgres
  gather_facts: false
  become: false
  tags: [always]
  tasks:
    - name: Resolve the settings
      ansible.builtin.import_role:
        name: cluster_facts
        tasks_from: settings
