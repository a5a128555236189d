---
- name: Create the exporter's database role
  community.postgresql.postgresql_user:
    name: "{{ monitoring_cluster.monitoring.user }}"
    role_attr_flags: LOGIN
    conn_limit: 5
    login_unix_socket: "{{ monitoring_layout.postgresql_socket }}"
    login_port: "{{ monitoring_cluster.postgresql.port }}"
    login_user: "{{ monitoring_cluster.postgresql.superuser }}"
    login_db: postgres
  become: true
  become_user: "{{ monitoring_os_user }}"
  environment:
    PGOPTIONS: "{{ monitoring_layout.session_options | default('') }}"
  when: inventory_hostname == monitoring_primary

- name: Grant pg_monitor to the exporter
  community.postgresql.postgresql_membership:
    groups: [pg_monitor]
    target_roles: ["{{ monitoring_cluster.monitoring.user }}"]
    login_unix_socket: "{{ monitoring_layout.postgresql_socket }}"
    login_port: "{{ monitoring_cluster.postgresql.port }}"
    login_user: "{{ monitoring_cluster.postgresql.superuser }}"
    login_db: postgres
  become: true
  become_user: "{{ monitoring_os_user }}"
  environment:
    PGOPTIONS: "{{ monitoring_layout.session_options | default('') }}"
  when: inventory_hostname == monitoring_primary

- name: Copy the monitoring configuration
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: monitoring
    rendered_files_known: "{{ monitoring_files_known }}"
    rendered_files_manifest: "{{ monitoring_manifest }}"

- name: Apply the changed configuration
  ansible.builtin.meta: flush_handlers

- name: Show what would be started
  ansible.builtin.debug:
    msg: "Would start: {{ __monitoring_to_start | join(' ') }}"
  changed_when: true
  when: ansible_check_mode and __monitoring_to_start | length > 0

# The module systemd would reload the daemon for each.
- name: Start the monitoring services, now and at every boot # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'enable', '--now'] + __monitoring_to_start }}"
  changed_when: true
  when: not ansible_check_mode and __monitoring_to_start | length > 0
