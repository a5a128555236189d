---
- name: Check whether the watchdog key changes
  ansible.builtin.include_tasks: watchdog_key.yml

- name: Copy Pgpool-II's configuration
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: pgpool
    rendered_files_known: "{{ pgpool_files_known }}"
    rendered_files_manifest: "{{ pgpool_manifest }}"
    rendered_files_read: >-
      {{ {'restart_pgpool': __pgpool_unit_state.started, 'reload_pgpool': __pgpool_unit_state.loaded}
      if __pgpool_unit_state.loaded is defined else {} }}
    rendered_files_secure_logging: "{{ pgpool_secure_logging }}"

- name: Record whether Pgpool-II was running
  ansible.builtin.set_fact:
    pgpool_was_running: "{{ __pgpool_was_running | bool }}"
    pgpool_restart_wanted: false # a handler may set it

- name: Ask the running watchdogs which nodes they know
  ansible.builtin.include_tasks: strangers.yml
  when: __pgpool_some_run | bool and __pgpool_some_do_not | bool

# A running service may have been started with older files; it is reloaded or restarted below.
- name: Start Pgpool-II on the nodes that the running watchdogs know
  ansible.builtin.include_tasks: start.yml
  when: not pgpool_is_stranger | default(false)

- name: Reload the running Pgpool-II
  ansible.builtin.meta: flush_handlers

- name: Restart all nodes together if the watchdog key changed
  ansible.builtin.include_tasks: restart_together.yml
  when: __pgpool_key_changes | bool

- name: Restart the running Pgpool-II if a reload is not enough
  ansible.builtin.include_tasks: restart.yml
  when:
    - pgpool_restart_wanted | default(false)
    - not __pgpool_key_changes | bool

- name: Start Pgpool-II on the new nodes
  ansible.builtin.include_tasks: start.yml
  when: pgpool_is_stranger | default(false)

- name: Wait until Pgpool-II answers and every backend is up
  ansible.builtin.include_tasks: settle.yml
  when: not ansible_check_mode and pgpool_serves
