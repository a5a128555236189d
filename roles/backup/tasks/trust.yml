---
- name: Pin the backup host's SSH host keys
  ansible.builtin.copy:
    dest: "{{ backup_layout.etc }}/backup_host_keys"
    content: "{{ backup_keeper.known_hosts | join('\n') }}\n"
    owner: root
    group: root
    mode: "0644"
  notify: prepare_backups

- name: Allow the backup host's pgBackRest to read the data
  ansible.builtin.lineinfile:
    path: "{{ backup_layout.postgres_home }}/.ssh/authorized_keys"
    search_string: "{{ __backup_answer }}"
    line: 'from="{{ backup_keeper.address }}",restrict,{{ __backup_answer }} {{ backup_keeper.key }}'
  become: true
  become_user: "{{ backup_os_user }}"
  vars:
    ansible_remote_tmp: /tmp # nothing is left in that user's home
