---
- name: Create the databases that sort by the C library
  ansible.builtin.command:
    argv: "{{ __postgresql_script }}"
    stdin: "{{ lookup('ansible.builtin.file', 'libc_databases.sql') }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_libc_databases
  changed_when: __postgresql_libc_databases.stdout | default('') | length > 0
  check_mode: false # the script only lists what it would do
  when: postgresql_databases | map('list') | flatten | intersect(['locale', 'encoding']) | length > 0

- name: Read the locales and encodings of the existing databases
  ansible.builtin.command:
    argv: "{{ __postgresql_psql + ['--command=' ~ __postgresql_contents_query] }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_contents
  changed_when: false
  check_mode: false
  when: postgresql_databases | map('list') | flatten | intersect(['locale', 'encoding']) | length > 0

# The module fails if it cannot change a database's locale or encoding, so these are passed only for new databases.
- name: Create the databases
  community.postgresql.postgresql_db:
    name: "{{ item.name }}"
    owner: "{{ item.owner | default('') or postgresql_cluster.postgresql.superuser }}"
    encoding: "{{ item.encoding | default(omit) if __postgresql_is_new else omit }}"
    lc_collate: "{{ item.locale | default(omit) if __postgresql_is_new else omit }}"
    lc_ctype: "{{ item.locale | default(omit) if __postgresql_is_new else omit }}"
    template: "{{ item.template | default('template0' if __postgresql_differs_from_template1 | bool else omit) }}"
    state: present
    login_unix_socket: "{{ postgresql_layout.postgresql_socket }}"
    login_port: "{{ postgresql_cluster.postgresql.port }}"
    login_user: "{{ postgresql_cluster.postgresql.superuser }}"
    maintenance_db: postgres
  become: true
  become_user: "{{ postgresql_os_user }}"
  environment:
    PGOPTIONS: "{{ __postgresql_options }}"
  vars:
    __postgresql_is_new: "{{ item.name not in __postgresql_there }}"
  loop: "{{ postgresql_databases }}"
  loop_control:
    label: "{{ item.name }}"

- name: Report databases that differ from the inventory
  ansible.builtin.debug:
    msg: >-
      {{ __postgresql_left | join(', ') }}: left as it is, because a database keeps the locale and encoding that it was
      created with. To change them, create a new database and copy the old one into it with pg_dump and pg_restore.
  when: __postgresql_left | length > 0
