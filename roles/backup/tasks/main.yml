---
- name: Set up backups
  ansible.builtin.include_tasks: run.yml
  when:
    - backup_wanted
    - backup_ready

- name: Disable backups
  ansible.builtin.include_tasks: stop.yml
  when:
    - not backup_wanted
    - __backup_runs | bool or __backup_state.file | default('') == 'enabled'

- name: Disable the second repository's backups
  ansible.builtin.include_tasks: stop.yml
  vars:
    __backup_suffix: -second
  when:
    - not __backup_has_second | bool
    - __backup_second_state.file | default('') == 'enabled'

- name: Revoke the SSH access of a former backup host
  ansible.builtin.lineinfile:
    path: "{{ backup_layout.postgres_home }}/.ssh/authorized_keys"
    search_string: "{{ __backup_answer }}"
    state: absent
  become: true
  become_user: "{{ backup_os_user }}"
  vars:
    ansible_remote_tmp: /tmp # nothing is left in that user's home
  when:
    - __backup_state.load | default('') == 'loaded'
    - backup_manifest | selectattr('destination', 'search', '/ssh_to_backups$') | list | length == 0
