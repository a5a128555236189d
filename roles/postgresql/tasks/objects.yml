---
- name: Wait until the primary accepts writes
  ansible.builtin.command:
    argv: "{{ __postgresql_psql + ['--command=select pg_is_in_recovery()'] }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_answer
  changed_when: false
  check_mode: false
  until: __postgresql_answer.stdout | default('') == 'f'
  retries: "{{ postgresql_wait_seconds }}"
  delay: 1
  when: not __postgresql_was_running | bool

- name: Convert MD5 passwords to SCRAM
  ansible.builtin.include_tasks: passwords.yml
  when: __postgresql_md5_users | length > 0

# SCRAM verifiers are salted: the module computes the wanted password with the stored salt and changes it only when the
# result differs.
- name: Create the roles
  community.postgresql.postgresql_user:
    name: "{{ item.name }}"
    password: "{{ item.password | string }}"
    role_attr_flags: "{{ (['LOGIN'] + item.attributes) | unique | join(',') }}"
    login_unix_socket: "{{ postgresql_layout.postgresql_socket }}"
    login_port: "{{ postgresql_cluster.postgresql.port }}"
    login_user: "{{ postgresql_cluster.postgresql.superuser }}"
    login_db: postgres
  become: true
  become_user: "{{ postgresql_os_user }}"
  environment:
    PGOPTIONS: "{{ __postgresql_silent_options }}"
  loop: "{{ postgresql_users }}"
  loop_control:
    label: "{{ item.name }}"
  no_log: "{{ postgresql_secure_logging }}"

- name: Keep the applications from writing
  ansible.builtin.include_tasks: read_only.yml
  when: postgresql_read_only | bool

- name: Make the roles members of their groups
  community.postgresql.postgresql_membership:
    groups: "{{ item.groups }}"
    target_roles: ["{{ item.name }}"]
    state: present
    login_unix_socket: "{{ postgresql_layout.postgresql_socket }}"
    login_port: "{{ postgresql_cluster.postgresql.port }}"
    login_user: "{{ postgresql_cluster.postgresql.superuser }}"
    login_db: postgres
  become: true
  become_user: "{{ postgresql_os_user }}"
  environment:
    PGOPTIONS: "{{ __postgresql_options }}"
  loop: "{{ postgresql_users | selectattr('groups') | list }}"
  loop_control:
    label: "{{ item.name }}"
  no_log: "{{ postgresql_secure_logging }}"

- name: Give the cluster's own roles their rights and settings
  ansible.builtin.include_tasks: logins.yml

- name: Create the missing databases
  ansible.builtin.include_tasks: databases.yml

- name: Create the extensions
  community.postgresql.postgresql_ext:
    name: "{{ item.name }}"
    login_db: "{{ item.database }}"
    cascade: true
    state: present
    login_unix_socket: "{{ postgresql_layout.postgresql_socket }}"
    login_port: "{{ postgresql_cluster.postgresql.port }}"
    login_user: "{{ postgresql_cluster.postgresql.superuser }}"
  become: true
  become_user: "{{ postgresql_os_user }}"
  environment:
    # An extension goes where its database's own search path says.
    PGOPTIONS: "{{ __postgresql_options | replace('-c search_path=pg_catalog', '') }}"
  loop: "{{ postgresql_extensions | reject('in', __postgresql_waiting_extensions) | list }}"
  loop_control:
    label: "{{ item.name }} in {{ item.database }}"
  ignore_errors: "{{ ansible_check_mode }}" # its package or its database may not be there yet

- name: List the extensions that wait for a restart of the primary
  ansible.builtin.debug:
    msg: >-
      {{ __postgresql_waiting_extensions | map(attribute='name') | join(', ') }} can be created only when the
      primary has loaded its libraries. Run pgmahout restart, and then this again.
  when: __postgresql_waiting_extensions | length > 0

- name: Keep the rights of readers and writers
  ansible.builtin.import_tasks: rights.yml

# After "create extension" every user may call Pgpool-II's functions, and pgpool_switch_xlog checks no privileges. A
# database created from template1 has the extension too.
- name: List the databases
  ansible.builtin.command:
    argv: "{{ __postgresql_psql + ['--command=' ~ __postgresql_databases_query] }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_all_databases
  changed_when: false
  check_mode: false

- name: Restrict Pgpool-II's functions to superusers
  ansible.builtin.command:
    argv: "{{ __postgresql_psql + ['--set=ON_ERROR_STOP=1'] }}"
    stdin: "{{ __postgresql_revoke_script }}"
    chdir: /
  environment:
    PGCLIENTENCODING: UTF8
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_revoked
  changed_when: __postgresql_revoked.stdout | default('') | length > 0
  check_mode: false # in check mode the script only lists what it would revoke
