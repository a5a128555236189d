---
- name: Create the backup user
  ansible.builtin.user:
    name: "{{ __backup_host_user }}"
    system: true
    home: "{{ __backup_host_home }}"
    create_home: false
    shell: /bin/sh # sshd runs the forced command through it
    password: "*" # none; an sshd without PAM would take "!" for a locked account

- name: Create the parent directory of the repository
  ansible.builtin.file:
    path: "{{ backup_host_wanted.directory | dirname }}"
    state: directory
    mode: "0755"
  when: not __backup_host_there.results[0].stat.exists

# root owns the home directory, so that a login cannot change its own authorized_keys.
- name: Create the directories
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    follow: false
    owner: "{{ item.owner }}"
    group: "{{ item.owner }}"
    mode: "{{ '0755' if item.owner == 'root' else '0750' }}"
  loop:
    - {path: "{{ backup_host_wanted.etc }}", owner: root}
    - {path: "{{ __backup_host_home }}/.ssh", owner: root}
    - {path: "{{ __backup_host_home }}/locks", owner: "{{ __backup_host_user }}"}
    - {path: "{{ backup_host_wanted.directory }}", owner: "{{ __backup_host_user }}"}

- name: Copy the rendered files
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: backup
    rendered_files_manifest: "{{ backup_host_wanted.files }}"
