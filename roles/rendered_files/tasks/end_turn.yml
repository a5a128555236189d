---
# In a rolling restart all nodes already have their new files. The nodes not yet restarted would fail to start with them
# after a crash too.
- name: Restore the old files on the nodes that have not restarted
  ansible.builtin.include_tasks: put_back.yml
  vars:
    rendered_files_problem: "it does not start with them on {{ rendered_files_turn }}"
  when:
    - hostvars[rendered_files_turn].rendered_files_refused is defined
    - inventory_hostname not in rendered_files_order[:rendered_files_order.index(rendered_files_turn) + 1]

- name: Check that the service came up with its new files
  ansible.builtin.assert:
    that:
      - hostvars[rendered_files_turn].rendered_files_refused is not defined
    fail_msg: "{{ hostvars[rendered_files_turn].rendered_files_refused | default('') }}"
    quiet: true
