---
- name: Look at what is there
  ansible.builtin.stat:
    path: "{{ item }}"
    get_checksum: false
  loop:
    - "{{ backup_host_wanted.directory | dirname }}"
    - "{{ backup_host_wanted.directory }}"
    - "{{ __backup_host_key }}"
  register: __backup_host_there

- name: Check that the directory is nobody else's
  ansible.builtin.assert:
    that: not __backup_host_directory.exists or __backup_host_directory.pw_name | default('') == __backup_host_user
    fail_msg: >-
      {{ inventory_hostname }} was not changed: {{ backup_host_wanted.directory }} is there, and does not belong to
      {{ __backup_host_user }}. Name another directory in pgmahout_backup_target. If it holds this cluster's backups,
      give it and all in it to that user.
    quiet: true
  vars:
    __backup_host_directory: "{{ __backup_host_there.results[1].stat }}"

- name: Say what cannot be known before the host is set up
  ansible.builtin.debug:
    msg: "Would install pgbackrest, and make the user {{ __backup_host_user }} and {{ backup_host_wanted.directory }}."
  changed_when: true
  when: ansible_check_mode and not __backup_host_there.results[2].stat.exists

- name: Set it up
  when: not ansible_check_mode or __backup_host_there.results[2].stat.exists
  block:
    - name: Have the nodes' pgBackRest
      ansible.builtin.import_tasks: package.yml

    - name: Make the user and the files
      ansible.builtin.import_tasks: files.yml

    - name: Exchange keys with the nodes
      ansible.builtin.import_tasks: keys.yml
