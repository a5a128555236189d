---
- name: Record whether Pgpool-II was running
  ansible.builtin.set_fact:
    pgpool_was_running: "{{ __pgpool_was_running | bool }}"

- name: Restart Pgpool-II where its package was updated
  ansible.builtin.include_tasks: restart.yml
  when: pgpool_renewed | bool

- name: Wait until Pgpool-II answers and every backend is up
  ansible.builtin.include_tasks: settle.yml
