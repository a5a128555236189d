---
- name: Copy PostgreSQL's files for the new stack
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: postgresql
    rendered_files_manifest: "{{ conversion_host.files }}"

- name: Stop and disable Pgpool-II
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['end_pgpool'] }}"
  changed_when: true
  when: __conversion_to == 'patroni'

- name: Start Patroni on the running primary
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['start_patroni'] }}"
  changed_when: true
  when: __conversion_is_primary | bool and __conversion_to == 'patroni'

- name: Pause Patroni
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['pause_patroni'] }}"
  changed_when: true
  when: __conversion_is_primary | bool and __conversion_to == 'pgpool'

- name: Stop and disable Patroni
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['end_patroni'] }}"
  changed_when: true
  when: __conversion_to == 'pgpool'

- name: Remove the leader key
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['drop_key'] }}"
  changed_when: true
  when: __conversion_to == 'pgpool'

- name: Preserve the replication settings with ALTER SYSTEM
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['keep_state'] }}"
  changed_when: true
  when: __conversion_to == 'pgpool'

- name: Restart the standbys one at a time
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['move_standby'] }}"
  changed_when: true
  throttle: 1
  when: not __conversion_is_primary | bool
