---
- name: Ask the watchdog for the leader
  ansible.builtin.command:
    argv: "{{ __pgpool_watchdog_info }}"
    chdir: /
  become: true
  become_user: "{{ pgpool_os_user }}"
  register: __pgpool_watchdog
  changed_when: false
  failed_when: false # a Pgpool-II that does not answer is not the leader, and is restarted like the others
  check_mode: false

- name: Record whether this node is the leader
  ansible.builtin.set_fact:
    pgpool_is_leader: "{{ __pgpool_watchdog.stdout | default('') is search(__pgpool_own_line ~ 'LEADER') }}"

# Every node runs every iteration, and only the selected node acts. That keeps the order of the list; with the condition
# on the include itself, nodes would go in the order in which they answered.
- name: Restart Pgpool-II, one node at a time
  ansible.builtin.include_tasks: turn.yml
  loop: "{{ __pgpool_order }}"
  loop_control:
    loop_var: pgpool_turn
