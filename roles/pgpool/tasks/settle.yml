---
- name: Wait until every watchdog sees all the others
  ansible.builtin.command:
    argv: "{{ __pgpool_watchdog_info }}"
    chdir: /
  become: true
  become_user: "{{ pgpool_os_user }}"
  register: __pgpool_watchdog
  changed_when: false
  until: >-
    __pgpool_watchdog.stdout | default('') | regex_findall(__pgpool_member_line) | length == ansible_play_hosts | length
  retries: "{{ pgpool_wait_seconds // 2 }}"
  delay: 2

- name: Ask Pgpool-II for its backends
  ansible.builtin.command:
    argv: "{{ __pgpool_show_nodes }}"
    chdir: /
  environment:
    PGCONNECT_TIMEOUT: "3"
  become: true
  become_user: "{{ pgpool_os_user }}"
  register: __pgpool_nodes
  changed_when: false
  until: __pgpool_nodes.rc == 0
  retries: "{{ pgpool_wait_seconds // 2 }}"
  delay: 2
  run_once: true

# Every backend streams by now, but Pgpool-II never reattaches a backend by itself. Earlier failover votes may still
# arrive and detach a node again, hence several rounds.
- name: Attach backends that stream but are marked down
  ansible.builtin.include_tasks: attach.yml
  loop: "{{ range(3) | list }}"
  loop_control:
    loop_var: pgpool_round
  when: __pgpool_down | length > 0

# Just after a start, votes from health checks that failed before the standbys ran may still arrive.
- name: Wait for late failover votes
  ansible.builtin.wait_for:
    timeout: "{{ pgpool_vote_seconds }}"
  delegate_to: localhost
  become: false
  run_once: true
  when: __pgpool_is_new | bool

- name: Reattach backends that a late vote detached
  ansible.builtin.include_tasks: attach.yml
  loop: "{{ range(3) | list }}"
  loop_control:
    loop_var: pgpool_round
  when:
    - __pgpool_is_new | bool
    - pgpool_round == 0 or __pgpool_down | length > 0

- name: Check that every backend is up
  ansible.builtin.assert:
    that:
      - __pgpool_down | length == 0
      - __pgpool_rows | length == pgpool_backends | default(ansible_play_hosts, true) | length
    fail_msg: >-
      Pgpool-II does not report every backend as up (node id, address, port, status):
      {{ __pgpool_nodes.stdout_lines | join(' | ') }}. See its log
      (journalctl -u {{ __pgpool_unit }}) and the server's log of the node that is down.
    quiet: true
  run_once: true
