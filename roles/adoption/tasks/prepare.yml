---
# Clients of the server notice nothing until the restart.
- name: Show how the server would be adopted
  ansible.builtin.debug:
    msg: >-
      Would add the cluster's roles to the PostgreSQL on {{ adoption_host }} and grant them access, clone it to the
      other nodes while it is in use, and restart it once, after confirmation.
  changed_when: true
  run_once: true
  when: ansible_check_mode

- name: Query the server for its standbys' requirements
  ansible.builtin.command:
    argv: "{{ __adoption_psql + ['--command=' ~ __adoption_query] }}"
    chdir: /
  become: true
  become_user: "{{ adoption_os_user }}"
  register: __adoption_asked
  changed_when: false
  check_mode: false
  when: __adoption_is_here | bool or inventory_hostname in adoption_standbys

# A database that rejects the server's owner is skipped; "pgmahout init" has already reported it.
- name: Ask each database which libraries its functions need
  ansible.builtin.command:
    argv: >-
      {{ __adoption_psql | reject('match', '--dbname=') | list + ['--command=' ~ __adoption_functions_query] }}
    chdir: /
  environment:
    PGDATABASE: "{{ item }}"
    PGOPTIONS: --search_path=pg_catalog
  become: true
  become_user: "{{ adoption_os_user }}"
  loop: "{{ __adoption_answer.databases if __adoption_is_here | bool else [] }}"
  register: __adoption_functions
  changed_when: false
  failed_when: __adoption_functions.rc not in [0, 2]
  when: not ansible_check_mode

- name: Check that an existing standby can become a node
  ansible.builtin.include_tasks: judge_standby.yml
  when: inventory_hostname in adoption_standbys

- name: Prepare the other machines
  ansible.builtin.include_tasks: machines.yml
  when: not ansible_check_mode

- name: Install the certificates of the servers
  pgmahout_place:
    path: "{{ item.destination }}"
    content: "{{ item.content | b64encode }}"
    owner: root
    group: "{{ item.group }}"
    mode: "{{ item.mode }}"
  loop: "{{ adoption_manifest | selectattr('destination', 'equalto', __adoption_certificate) | list }}"
  no_log: true
  when:
    - not ansible_check_mode
    - __adoption_is_here | bool or inventory_hostname in adoption_standbys

- name: Grant access to the cluster's roles
  ansible.builtin.include_tasks: access.yml
  when:
    - not ansible_check_mode
    - __adoption_is_here | bool

- name: Note whether the server must restart before it can be cloned
  ansible.builtin.set_fact:
    adoption_restarts_first: "{{ not __adoption_answer.can_be_copied }}"
