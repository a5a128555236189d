---
- name: Show what would be updated
  ansible.builtin.debug:
    msg: >-
      Would install {{ (__update_packages + (['pgmahout-node'] if __update_ours | bool else [])) | join(' ')
      | default('nothing new', true) }}, and restart {{ update_node.restarts | join(', ') | default('nothing', true) }}.
  changed_when: true
  when: ansible_check_mode

- name: Update the node
  ansible.builtin.include_tasks: node.yml
  when: not ansible_check_mode
