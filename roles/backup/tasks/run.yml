---
- name: Keep pgBackRest at one version
  ansible.builtin.import_tasks: version.yml

- name: Note whether this node hands its backups over
  ansible.builtin.set_fact:
    __backup_leaves: "{{ backup_hands_over | bool }}"

# The WAL queues up meanwhile.
- name: Keep the new repository empty until it has the backups of the node
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: stopped
  loop: ["{{ __backup_timer }}", "{{ backup_layout.backup_service }}.service", "{{ __backup_unit }}"]
  when:
    - __backup_moves | bool
    - __backup_state.load | default('') == 'loaded'

- name: Create the directory of the repository
  ansible.builtin.file:
    path: "{{ backup_directory }}"
    state: directory
    follow: false
    owner: "{{ backup_os_user }}"
    group: "{{ backup_os_user }}"
    mode: "0700"
  when: backup_directory | length > 0

- name: Copy the backup configuration
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: backup
    rendered_files_known: "{{ backup_files_known }}"
    rendered_files_manifest: "{{ backup_manifest }}"
    rendered_files_read: "{{ {'prepare_backups': __backup_state.loaded} if __backup_state.loaded is defined else {} }}"

- name: Create the directory for test restores
  ansible.builtin.file:
    path: "{{ backup_test_directory }}/pgmahout-{{ inventory_hostname }}"
    state: directory
    owner: "{{ backup_os_user }}"
    group: "{{ backup_os_user }}"
    mode: "0700"
  when: backup_test_directory | length > 0

- name: Trust the backup host
  ansible.builtin.include_tasks: trust.yml
  when: backup_keeper | length > 0

- name: Run the handlers for changed files
  ansible.builtin.meta: flush_handlers

# If the repository rejects backups, the run fails here, before anything relies on it.
- name: Test the backup repository
  ansible.builtin.include_tasks: prove.yml
  when:
    - >-
      backup_has_news | default(false) or not __backup_runs | bool or __backup_moves | bool
      or (__backup_has_second | bool and __backup_second_state.file | default('') != 'enabled')
    - not ansible_check_mode

# A minute later the timer makes one node take the first backup.
- name: Start backups, now and at every boot
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: started
    enabled: true
    daemon_reload: "{{ not __backup_runs | bool }}"
  loop: ["{{ __backup_unit }}", "{{ __backup_timer }}"]
  # In check mode the units may not be there yet.
  when: not ansible_check_mode or __backup_state.load | default('') == 'loaded'

- name: Start the second repository's backups, now and at every boot
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: "{{ __backup_second_units }}"
  when:
    - __backup_has_second | bool
    - not ansible_check_mode or __backup_second_state.load | default('') == 'loaded'
