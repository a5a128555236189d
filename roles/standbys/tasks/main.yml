---
- name: Show what would be cloned
  ansible.builtin.debug:
    msg: >-
      Would make {{ inventory_hostname }} a standby of {{ standbys_primary }}, by a base backup if it holds no data.
  changed_when: true
  when:
    - ansible_check_mode
    - __standbys_wanted | bool

# All standbys at once: each host of the play runs its own clone on the controller.
- name: Clone the standbys that do not stream
  when:
    - not ansible_check_mode
    - __standbys_wanted | bool
  block:
    - name: Run pgmahout clone
      ansible.builtin.command:
        argv: >-
          {{ [standbys_command, 'clone'] + (['--inventory'] | product(ansible_inventory_sources) | flatten)
          + (['--from', standbys_primary] if standbys_name_primary else [])
          + (['--allow-other-sorting'] if standbys_allow_other_sorting | bool else [])
          + ['--facts', '-', '--json', '--yes', '--replace' if standbys_replace else '--start', inventory_hostname] }}
        stdin: "{{ standbys_facts | to_json }}"
      register: __standbys_clone
      changed_when: (__standbys_clone.stdout | default('{}', true) | from_json).result | default(none) is not none
      no_log: true # the settings among the facts hold secrets
      delegate_to: localhost
      become: false
  rescue:
    - name: Report why the clone failed
      ansible.builtin.fail:
        msg: >-
          {{ ([ansible_failed_result.msg] + ansible_failed_result.stdout_lines | default([])
          + ansible_failed_result.stderr_lines | default([])) | join(' ') }}

- name: Copy Pgpool-II's recovery scripts into the data directory
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: recovery
    rendered_files_manifest: "{{ standbys_manifest }}"
    rendered_files_secure_logging: "{{ standbys_secure_logging }}"
  when:
    - not ansible_check_mode
    - __standbys_wanted | bool

- name: Start the standby, now and at every boot
  ansible.builtin.systemd:
    name: "{{ standbys_layout.postgresql_service }}.service"
    state: started
    enabled: true
  when:
    - standbys_ready
    - __standbys_is_standby | bool
    - __standbys_unit_state.active | default('') != 'active' or __standbys_unit_state.file | default('') != 'enabled'
