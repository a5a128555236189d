---
# The primary makes what the others look for.
- name: Make a place for the cluster among the backups
  ansible.builtin.command:
    argv: "{{ __backup_prove }}"
    chdir: /
  become: true
  become_user: "{{ backup_os_user }}"
  register: backup_prepared
  changed_when: true
  failed_when: false # the old options come back first
  when: inventory_hostname == backup_primary

- name: Look from every node whether it can be reached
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

- name: Go on with the place that has served so far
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

- name: Check that backups get there
  ansible.builtin.assert:
    that: __backup_complaints | length == 0
    fail_msg: "{{ rendered_files_refused | default('No backups are made: ' ~ __backup_complaints | join(' ')) }}"
    quiet: true

# Its start tells the next run that this was done.
- name: Start what brings WAL to the backups anew
  ansible.builtin.systemd:
    name: "{{ __backup_unit }}"
    state: restarted
  when: __backup_runs | bool
