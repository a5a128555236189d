---
- name: Create the cluster's superuser
  ansible.builtin.command:
    argv: "{{ __adoption_psql }}"
    stdin: |
      SELECT 'CREATE ROLE "{{ __adoption_superuser | replace('"', '""') | replace("'", "''") }}" SUPERUSER LOGIN'
      WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '{{ __adoption_superuser | replace("'", "''") }}')
      \gexec
      SELECT 'is there';
    chdir: /
  environment:
    PGOPTIONS: -c standard_conforming_strings=on
  become: true
  become_user: "{{ adoption_os_user }}"
  register: __adoption_made
  changed_when: "'CREATE ROLE' in __adoption_made.stdout"

- name: Allow the cluster's roles to connect from the nodes
  ansible.builtin.blockinfile:
    path: "{{ item.path }}"
    marker: "{{ __adoption_mark }}"
    insertbefore: BOF
    block: "{{ item.block }}"
  become: true
  become_user: "{{ adoption_os_user }}"
  loop:
    - {path: "{{ __adoption_answer.ident_file }}", block: "{{ __adoption_map }}"}
    - {path: "{{ __adoption_answer.hba_file }}", block: "{{ __adoption_access }}"}
  loop_control:
    label: "{{ item.path }}"
  vars:
    ansible_remote_tmp: /tmp # nothing is left in that user's home
    __adoption_map: pgmahout {{ adoption_os_user }} "{{ __adoption_superuser | replace('"', '""') }}"

# ALTER SYSTEM settings would be cloned with the data and override the cluster's files on every node permanently.
- name: Move ALTER SYSTEM settings into the server's own configuration
  when: __adoption_answer.altered
  become: true
  become_user: "{{ adoption_os_user }}"
  block:
    - name: Save the settings to a file
      ansible.builtin.command:
        argv: >-
          {{ ['sh', '-c', 'umask 077; file=$1; shift; "$@" >>"$file"', 'keep', adoption_layout.postgresql_conf ~ '/'
          ~ __adoption_altered] + __adoption_psql + ['--command=' ~ __adoption_altered_query] }}
        chdir: /
      changed_when: true

    - name: Include that file last
      ansible.builtin.lineinfile:
        path: "{{ adoption_layout.postgresql_conf }}/postgresql.conf"
        line: "include '{{ __adoption_altered }}'"
      vars:
        ansible_remote_tmp: /tmp

    - name: Reset the ALTER SYSTEM settings
      ansible.builtin.command:
        argv: "{{ __adoption_psql + ['--command=alter system reset all'] }}"
        chdir: /
      changed_when: true

# The other nodes verify the server from their first copy on.
- name: Name the cluster's certificate in the server's own configuration
  ansible.builtin.blockinfile:
    path: "{{ adoption_layout.postgresql_conf }}/postgresql.conf"
    marker: "{{ __adoption_mark }}"
    block: |
      ssl = on
      ssl_cert_file = '{{ __adoption_certificate }}'
      ssl_key_file = '{{ __adoption_certificate }}'
  become: true
  become_user: "{{ adoption_os_user }}"
  vars:
    ansible_remote_tmp: /tmp
  when: adoption_cluster.tls | default('') == 'required'

# Unconditional: an earlier run may have stopped between writing the files and the reload.
- name: Reload the server's configuration
  ansible.builtin.command:
    argv: "{{ __adoption_psql + ['--command=select pg_reload_conf()'] }}"
    chdir: /
  become: true
  become_user: "{{ adoption_os_user }}"
  changed_when: false

- name: Wait until the cluster's superuser can connect
  ansible.builtin.command:
    argv: >-
      {{ __adoption_psql | reject('match', '--username=') | list + ['--username=' ~ __adoption_superuser,
      '--command=select 1'] }}
    chdir: /
  become: true
  become_user: "{{ adoption_os_user }}"
  register: __adoption_let_in
  changed_when: false
  until: __adoption_let_in.rc == 0
  retries: 10
  delay: 1
