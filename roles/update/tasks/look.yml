---
- name: Run pgmahout update as a dry run
  ansible.builtin.include_role:
    name: operation
  vars:
    operation_name: update
    operation_only_look: true
    operation_command: "{{ update_command }}"
    operation_words: >-
      {{ ['--playbook', role_path | dirname | dirname ~ '/site.yml']
      + (['--system'] if update_system | bool else [])
      + (['--package', update_package] if update_package | length > 0 else []) }}

- name: Record the nodes that get updates
  ansible.builtin.set_fact:
    update_nodes: "{{ operation_answer['update'].nodes }}"
    update_in_place: "{{ operation_answer['update'].keeps_primary | default(false) }}"

- name: Record the nodes whose Pgpool-II must restart
  ansible.builtin.set_fact:
    update_pools: "{{ update_nodes | selectattr('restarts', 'contains', 'pgpool') | map(attribute='node') | list }}"
