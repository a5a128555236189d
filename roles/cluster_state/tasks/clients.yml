---
- name: List the connected clients
  ansible.builtin.command:
    argv:
      - sh
      - -s
      - --
      - "{{ cluster_state_layout.postgresql_bin }}"
      - "{{ cluster_state_layout.postgresql_socket }}"
      - "{{ __cluster_state_running.postgresql.port }}"
      - "{{ 'postgres' if cluster_state_probe.adopting else __cluster_state_running.postgresql.superuser }}"
      - /run/pgmahout-pooler
      - "{{ __cluster_state_running.pooler.port | default(0) }}"
    stdin: "{{ lookup('ansible.builtin.file', 'list_clients') }}"
    chdir: /
  environment:
    PGOPTIONS: "{{ cluster_state_layout.session_options | default('') }}"
  become: true
  become_user: postgres
  register: cluster_state_clients
  changed_when: false
  check_mode: false
  no_log: true
  when: cluster_state_probe.deployed | length > 0 or cluster_state_probe.server.in_recovery is defined

- name: Check that they can still log in after this run
  pgmahout_decide:
    question: clients
    of_nodes: cluster_state_clients
    given:
      cluster: "{{ cluster_state_cluster }}"
      running: >-
        {{ __cluster_state_leading.deployed | combine(__cluster_state_leading.deployed_rules, recursive=true) }}
      users: "{{ cluster_state_users }}"
  vars:
    __cluster_state_leading: "{{ hostvars[cluster_state_primary or inventory_hostname].cluster_state_probe }}"
  run_once: true
