---
- name: Check for existing directories and keys
  ansible.builtin.stat:
    path: "{{ item }}"
    get_checksum: false
  loop:
    - "{{ backup_host_wanted.directory | dirname }}"
    - "{{ backup_host_wanted.directory }}"
    - "{{ __backup_host_key }}"
  register: __backup_host_there

- name: Check that no other user owns the repository directory
  ansible.builtin.assert:
    that: not __backup_host_directory.exists or __backup_host_directory.pw_name | default('') == __backup_host_user
    fail_msg: >-
      {{ inventory_hostname }} was not changed: {{ backup_host_wanted.directory }} exists and does not belong to {{
      __backup_host_user }}. Name another directory in pgmahout_backup_target. If it holds this cluster's backups, chown
      it recursively to that user.
    quiet: true
  vars:
    __backup_host_directory: "{{ __backup_host_there.results[1].stat }}"

- name: Check that the repository is not another cluster's
  ansible.builtin.import_tasks: unused.yml

- name: Show what would be set up
  ansible.builtin.debug:
    msg: "Would install pgbackrest, and make the user {{ __backup_host_user }} and {{ backup_host_wanted.directory }}."
  changed_when: true
  when: ansible_check_mode and not __backup_host_there.results[2].stat.exists

- name: Set up the backup host
  when: not ansible_check_mode or __backup_host_there.results[2].stat.exists
  block:
    - name: Install the same pgBackRest as on the nodes
      ansible.builtin.import_tasks: package.yml

    - name: Create the user and the files
      ansible.builtin.import_tasks: files.yml

    - name: Exchange keys with the nodes
      ansible.builtin.import_tasks: keys.yml
