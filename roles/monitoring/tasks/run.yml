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

- name: Start the monitoring services, now and at every boot
  ansible.builtin.systemd:
    name: "{{ item }}.service"
    state: started
    enabled: true
    daemon_reload: true
  loop: "{{ __monitoring_to_start }}"
