---
- name: Pause automatic failover
  ansible.builtin.include_role:
    name: operation
    apply:
      delegate_to: localhost
      become: false
  vars:
    operation_name: pause
    operation_words: [--reason, the primary reboots in place]
    operation_command: "{{ update_command }}"

# Only a clean shutdown keeps the rows of unlogged tables.
- name: Stop the service of PostgreSQL
  ansible.builtin.systemd:
    name: "{{ update_layout.postgresql_service }}"
    state: stopped

- name: Shut down the server that a paused Patroni leaves running
  ansible.builtin.shell:
    cmd: |
      pg_ctl() {
        runuser -u {{ update_os_user | quote }} -- {{ update_layout.postgresql_bin | quote }}/pg_ctl \
          -D {{ update_cluster.postgresql.data_directory | quote }} "$@"
      }
      ! pg_ctl status || pg_ctl stop --mode=fast --timeout=86400
    chdir: /
  changed_when: true
