---
- name: Check that the members would still trust each other
  ansible.builtin.assert:
    that:
      - etcd_files_known[__etcd_authority.destination].checksum == __etcd_authority.content | hash('sha1')
    fail_msg: >-
      The certificates of etcd and Patroni are derived from pgmahout_password_key, which has changed. Set it back, or
      stop pgmahout-patroni and pgmahout-etcd on all nodes first.
    quiet: true
  when: __etcd_runs | bool and __etcd_authority.destination in etcd_files_known

- name: Copy etcd's files
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: etcd
    rendered_files_known: "{{ etcd_files_known }}"
    rendered_files_manifest: "{{ etcd_manifest }}"
    rendered_files_read: "{{ {'restart_etcd': __etcd_state.started} if __etcd_state.started is defined else {} }}"

- name: Check for existing etcd data
  ansible.builtin.stat:
    path: /var/lib/pgmahout-etcd/member/wal
  register: __etcd_data

- name: Write the initial member list
  ansible.builtin.copy:
    dest: /etc/pgmahout/etcd_first_start.env
    content: |
      ETCD_INITIAL_CLUSTER={{ __etcd_peers | join(',') }}
      ETCD_INITIAL_CLUSTER_STATE=new
    owner: root
    group: root
    mode: "0644"
  when: __etcd_is_new | bool and __etcd_is_member | bool

- name: Start etcd, now and at every boot
  ansible.builtin.systemd:
    name: pgmahout-etcd.service
    state: "{{ 'started' if __etcd_is_new | bool or __etcd_data.stat.exists else omit }}"
    enabled: true
    daemon_reload: true
  when:
    - __etcd_is_member | bool
    - not __etcd_runs | bool or __etcd_state.file != 'enabled'
    - not ansible_check_mode or __etcd_state.load | default('') == 'loaded'

- name: Remove the members that the inventory lacks
  ansible.builtin.command:
    argv: "{{ __etcd_script + ['strangers' if ansible_check_mode else 'forget'] }}"
  register: __etcd_forgotten
  changed_when: __etcd_forgotten.stdout | length > 0
  check_mode: false
  run_once: true
  when: not __etcd_is_new | bool

- name: Join the existing etcd cluster
  ansible.builtin.command:
    argv: "{{ __etcd_script + ['join'] }}"
    creates: /var/lib/pgmahout-etcd/member/wal
  throttle: 1
  when: __etcd_is_member | bool and not __etcd_is_new | bool and not __etcd_data.stat.exists

- name: Wait until each member votes and answers
  ansible.builtin.command:
    argv: "{{ __etcd_script + ['settle'] }}"
  changed_when: false
  when: __etcd_is_member | bool

- name: Remove etcd from a former member
  ansible.builtin.include_tasks: remove.yml
  when: not __etcd_is_member | bool and __etcd_data.stat.exists
