---
- name: Show what would be created
  ansible.builtin.debug:
    msg: "Would make a new cluster in {{ __postgresql_data_directory }}, with roles, databases and extensions."
  changed_when: true
  when: ansible_check_mode

# initdb runs in a sibling directory that is then renamed, so a killed initdb leaves nothing that looks like a cluster.
- name: Remove what an interrupted run left
  ansible.builtin.file:
    path: "{{ __postgresql_new_data }}"
    state: absent
  become: true
  become_user: "{{ postgresql_os_user }}"
  when: not ansible_check_mode

- name: Initialise the database cluster
  ansible.builtin.command:
    argv: "{{ __postgresql_initdb + __postgresql_builtin_collation }}"
    chdir: /
    creates: "{{ __postgresql_data_directory }}/PG_VERSION"
  become: true
  become_user: "{{ postgresql_os_user }}"
  when: not ansible_check_mode

# Patroni starts the server as a standby, and must log in before it promotes it.
- name: Create the nodes' role
  ansible.builtin.command:
    argv: ["{{ postgresql_layout.postgresql_bin }}/postgres", --single, -D, "{{ __postgresql_new_data }}", postgres]
    stdin: CREATE ROLE {{ postgresql_layout.node_role }} SUPERUSER LOGIN
    chdir: /
    creates: "{{ __postgresql_data_directory }}/PG_VERSION"
  become: true
  become_user: "{{ postgresql_os_user }}"
  when:
    - not ansible_check_mode
    - __postgresql_is_run_by_manager | bool

# Replaces only a missing or empty directory, never one that has gained content meanwhile.
- name: Move the database cluster into place
  ansible.builtin.command:
    argv:
      - mv
      - --no-target-directory
      - "{{ __postgresql_new_data }}"
      - "{{ __postgresql_data_directory }}"
    chdir: /
    creates: "{{ __postgresql_data_directory }}/PG_VERSION"
  become: true
  become_user: "{{ postgresql_os_user }}"
  when: not ansible_check_mode
