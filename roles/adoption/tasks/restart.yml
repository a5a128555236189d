---
- name: Restart the server with the cluster's files, or with its old ones if it does not start
  pgmahout_take_over:
    service: "{{ adoption_layout.postgresql_service }}.service"
    configuration: "{{ adoption_layout.postgresql_conf }}"
    data_directory: "{{ __adoption_postgresql.data_directory }}"
    files: "{{ __adoption_files + ([] if __adoption_is_here | bool else [__adoption_way_to_primary]) }}"
    keep: "{{ __adoption_kept }}"
    question: "{{ __adoption_psql + ['--command=select 1'] }}"
    checkpoint: "{{ __adoption_psql + ['--command=checkpoint'] }}"
    user: "{{ adoption_os_user }}"
  register: __adoption_restarted
  no_log: "{{ adoption_secure_logging }}"

- name: Report the result of the restart
  ansible.builtin.assert:
    that:
      - __adoption_restarted.problem == ''
    success_msg: >-
      PostgreSQL on {{ inventory_hostname }} was down for {{ __adoption_restarted.seconds }} s. Its old files are in {{
      __adoption_restarted.kept }}.
    fail_msg: >-
      PostgreSQL on {{ inventory_hostname }} does not run with the cluster's files: {{ __adoption_restarted.problem }}.
      Its log says why, and its old files are in {{ __adoption_restarted.kept }}. Correct the inventory, then run again.

- name: Remove the saved ALTER SYSTEM settings
  ansible.builtin.file:
    path: "{{ adoption_layout.postgresql_conf }}/{{ __adoption_altered }}"
    state: absent
  become: true
  become_user: "{{ adoption_os_user }}"

- name: Enable PostgreSQL at boot
  ansible.builtin.systemd:
    name: "{{ adoption_layout.postgresql_service }}.service"
    enabled: true

- name: Copy Pgpool-II's recovery scripts into the data directory
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: recovery
    rendered_files_manifest: "{{ adoption_manifest }}"
    rendered_files_secure_logging: "{{ adoption_secure_logging }}"

# Not earlier: with these files the server would ask the other nodes whether it may start.
- name: Copy the remaining files of the PostgreSQL service
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: node
    rendered_files_manifest: "{{ adoption_manifest }}"
    rendered_files_secure_logging: "{{ adoption_secure_logging }}"

- name: Reload systemd
  ansible.builtin.meta: flush_handlers
