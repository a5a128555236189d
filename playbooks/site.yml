---
# ../site.yml under its name in the collection:
#   ansible-playbook pgmahout.cluster.site -i INVENTORY [--check --diff] [--tags STAGE]
- name: Everything
  ansible.builtin.import_playbook: ../site.yml
