---
- name: Move this node's backups into the new repository
  ansible.builtin.command:
    argv: ["{{ backup_layout.libexec }}/backup", hand-over]
    chdir: /
  become: true
  become_user: "{{ backup_os_user }}"
  register: backup_moved
  changed_when: true
  failed_when: false
  when: backup_hands_over | bool

- name: Say which backups stay behind
  ansible.builtin.debug:
    msg: "{{ backup_moved.stderr }}"
  when: backup_moved.rc | default(1) == 0 and 'warning' in backup_moved.stderr

# The primary creates the stanza; the other nodes only check it.
- name: Prepare the backup repository for the cluster
  ansible.builtin.command:
    argv: "{{ __backup_prove }}"
    chdir: /
  become: true
  become_user: "{{ backup_os_user }}"
  register: backup_prepared
  changed_when: true
  failed_when: false # the old options are restored before the run fails
  when:
    - inventory_hostname == backup_primary
    - __backup_complaints | length == 0

- name: Check that every node can reach the repository
  ansible.builtin.command:
    argv: "{{ __backup_prove }}"
    chdir: /
  become: true
  become_user: "{{ backup_os_user }}"
  register: backup_reached
  changed_when: false
  failed_when: false
  when:
    - inventory_hostname != backup_primary
    - __backup_complaints | length == 0

- name: Restore the previous repository settings
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: put_back
  vars:
    rendered_files_stage: backup
    rendered_files_manifest: "{{ backup_manifest }}"
    rendered_files_unit: "{{ __backup_unit }}"
    rendered_files_state: restarted
    rendered_files_since: "{{ __backup_state.loaded }}"
    rendered_files_problem: "{{ __backup_complaints | first }}"
  when:
    - __backup_complaints | length > 0
    - __backup_state.loaded is defined

- name: Check that the repository accepts backups
  ansible.builtin.assert:
    that: __backup_complaints | length == 0
    fail_msg: "{{ rendered_files_refused | default('No backups are made: ' ~ __backup_complaints | join(' ')) }}"
    quiet: true

# The service's start time tells the next run that this test has passed.
- name: Restart the WAL archiver
  ansible.builtin.systemd:
    name: "{{ __backup_unit }}"
    state: restarted
  when: __backup_runs | bool
