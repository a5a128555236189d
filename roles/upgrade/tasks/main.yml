---
# An existing directory keeps its owner and mode, because other programs may use it.
- name: Look at the directories of the new version
  ansible.builtin.command:
    argv: [sh, -c, 'test -e "$0" || exit 1; runuser -u postgres -- test -w "$0" || exit 2', "{{ item.path }}"]
  loop: "{{ __upgrade_directories }}"
  register: __upgrade_writable
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check that PostgreSQL may write in those that exist
  ansible.builtin.assert:
    that: item.rc != 2
    fail_msg: >-
      PostgreSQL may not write in {{ item.item.path }}. Give it that directory and run the command again, or run
      pgmahout upgrade cancel and name another with --data-directory.
    quiet: true
  loop: "{{ __upgrade_writable.results }}"
  loop_control:
    label: "{{ item.item.path }}"

- name: Create the directories of the new version
  pgmahout_place:
    path: "{{ item.item.path }}"
    owner: postgres
    group: postgres
    mode: "{{ item.item.mode }}"
  loop: "{{ __upgrade_writable.results | selectattr('rc') | list }}"
  loop_control:
    label: "{{ item.item.path }}"

- name: Copy the files of the new version, and what changes between the versions
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: node
    rendered_files_manifest: "{{ __upgrade_own_files + __upgrade_new_files }}"

# The way back returns to what ran, also if the inventory has been edited since.
- name: Keep the files of the old version
  ansible.builtin.command:
    argv: ["{{ __upgrade_home }}/files", keep, "{{ upgrade_record.from }}"]
    stdin: "{{ __upgrade_old_paths | join('\n') }}"
  changed_when: true

- name: Let the version that does not serve start at boot
  ansible.builtin.systemd:
    name: pgmahout-upgrade.service
    enabled: true
    daemon_reload: true
