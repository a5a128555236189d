---
- name: Restart Pgpool-II on the next node
  ansible.builtin.include_tasks:
    file: restart_one.yml
    apply:
      when: pgpool_turn == inventory_hostname

- name: Stop the run if the service did not start with its new files
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: end_turn
  vars:
    rendered_files_turn: "{{ pgpool_turn }}"
    rendered_files_order: "{{ __pgpool_order }}"
    rendered_files_stage: pgpool
    rendered_files_manifest: "{{ pgpool_manifest | default([]) }}"
    rendered_files_unit: "{{ __pgpool_unit }}"
    rendered_files_state: reloaded
    rendered_files_since: "{{ __pgpool_unit_state.loaded | default(0) }}"
    rendered_files_which: /pgpool(-restart)?[.]conf$
  when: hostvars[pgpool_turn].rendered_files_refused is defined
