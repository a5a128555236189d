---
- name: Stop the backup services
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop:
    - "{{ backup_layout.backup_service }}{{ __backup_suffix | default('') }}.timer"
    - "{{ backup_layout.archive_service }}{{ __backup_suffix | default('') }}.service"

# WAL accumulates in this directory as long as it exists.
- name: Remove the WAL queued for the repository
  ansible.builtin.file:
    path: "{{ backup_archive_directory }}/waiting{{ __backup_suffix | default('') }}"
    state: absent
  become: true
  become_user: "{{ backup_os_user }}"
  vars:
    ansible_remote_tmp: /tmp # nothing is left in that user's home
