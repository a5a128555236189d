---
# An existing directory keeps its owner and mode, because other programs may use it.
- name: Look at the directories of the new version
  ansible.builtin.stat:
    path: "{{ item.path }}"
    get_checksum: false
  loop: "{{ __upgrade_directories }}"
  register: __upgrade_places

- name: Create the directories of the new version
  pgmahout_place:
    path: "{{ item.item.path }}"
    owner: postgres
    group: postgres
    mode: "{{ item.item.mode }}"
  loop: "{{ __upgrade_places.results | rejectattr('stat.exists') | list }}"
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
