---
- name: Restart PostgreSQL on the next node
  ansible.builtin.include_tasks:
    file: restart.yml
    apply:
      when: postgresql_turn == inventory_hostname

- name: Stop the run if the service did not start with its new files
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: end_turn
  vars:
    rendered_files_turn: "{{ postgresql_turn }}"
    rendered_files_order: "{{ __postgresql_turns.order }}"
    rendered_files_stage: postgresql
    rendered_files_manifest: "{{ postgresql_manifest }}"
    rendered_files_unit: "{{ __postgresql_unit }}"
    rendered_files_state: reloaded
    rendered_files_since: "{{ __postgresql_unit_state.started | default(0) }}"
    rendered_files_which: /postgresql[.]conf$
  when: hostvars[postgresql_turn].rendered_files_refused is defined
