---
# An existing directory keeps its owner and mode, because other programs may use it.
- name: Create the directories of the data and of the archive
  pgmahout_place:
    path: "{{ item.path }}"
    owner: "{{ postgresql_os_user if postgresql_ready else omit }}"
    group: "{{ postgresql_os_user if postgresql_ready else omit }}"
    mode: "{{ item.mode }}"
  loop: "{{ __postgresql_directories }}"
  loop_control:
    label: "{{ item.path }}"
  when:
    - item.path not in postgresql_left_alone
    - __postgresql_there.owner | default('') != postgresql_os_user or __postgresql_there.mode | default('') != item.mode
  vars:
    __postgresql_there: "{{ postgresql_files_known[item.path] | default({}) }}"

- name: Create the directories of the tablespaces and the WAL
  pgmahout_place:
    path: "{{ item }}"
    owner: "{{ postgresql_os_user }}"
    group: "{{ postgresql_os_user }}"
    mode: "0700"
  loop: "{{ postgresql_tablespaces }}"
  when: postgresql_ready

- name: Validate PostgreSQL's configuration
  ansible.builtin.include_tasks: try.yml
  when:
    - postgresql_ready
    - not postgresql_lacks_packages | bool

- name: Create the database locales
  ansible.builtin.include_tasks: make_locales.yml
  when: postgresql_locales | length > 0

# Patroni logs in with the nodes' role as soon as it has read the new files.
- name: Create the nodes' role in a cluster of an earlier release
  ansible.builtin.include_tasks: logins.yml
  when:
    - __postgresql_is_primary | bool
    - __postgresql_was_running | bool
    - __postgresql_is_run_by_manager | bool

- name: Say which roles the new access rules shut out
  ansible.builtin.include_tasks: shut_out.yml
  when:
    - __postgresql_is_primary | bool
    - __postgresql_was_running | bool
    - __postgresql_refused_groups | length > 0

- name: Copy PostgreSQL's configuration
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: postgresql
    rendered_files_known: "{{ postgresql_files_known }}"
    rendered_files_manifest: "{{ postgresql_manifest }}"
    rendered_files_read: >-
      {{ {'reload_postgresql': __postgresql_unit_state.loaded} if __postgresql_unit_state.loaded is defined else {} }}
    rendered_files_secure_logging: "{{ postgresql_secure_logging }}"
  when: not postgresql_is_adopted

- name: Reload the running servers
  ansible.builtin.meta: flush_handlers

- name: Create the database cluster on the initial primary
  ansible.builtin.include_tasks: initdb.yml
  when: __postgresql_new_cluster | bool

- name: Copy Pgpool-II's recovery scripts into the data directory
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: recovery
    rendered_files_known: "{{ postgresql_files_known }}"
    rendered_files_manifest: "{{ postgresql_manifest }}"
    rendered_files_secure_logging: "{{ postgresql_secure_logging }}"
  when:
    - postgresql_data.state == 'cluster' or __postgresql_new_cluster | bool
    - not postgresql_is_adopted

- name: Start PostgreSQL, now and at every boot
  ansible.builtin.systemd:
    name: "{{ __postgresql_unit }}"
    state: started
    enabled: true
  when:
    - postgresql_ready
    - __postgresql_may_start | bool
    - not __postgresql_is_in_service | bool
    - not postgresql_is_adopted

- name: Restart where a changed parameter needs it
  ansible.builtin.include_tasks: pending.yml
  when:
    - __postgresql_was_running | bool
    - not postgresql_is_adopted

- name: Create the roles, databases and extensions on the primary
  ansible.builtin.include_tasks: objects.yml
  when:
    - __postgresql_is_primary | bool
    - __postgresql_was_running | bool or not ansible_check_mode
