---
- name: Bring PostgreSQL's files of the new stack
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: postgresql
    rendered_files_manifest: "{{ conversion_host.files }}"

- name: End Pgpool-II
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['end_pgpool'] }}"
  changed_when: true
  when: __conversion_to == 'patroni'

- name: Let Patroni take the primary over
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['start_patroni'] }}"
  changed_when: true
  when: __conversion_is_primary | bool and __conversion_to == 'patroni'

- name: Pause Patroni
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['pause_patroni'] }}"
  changed_when: true
  when: __conversion_is_primary | bool and __conversion_to == 'pgpool'

- name: End Patroni
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['end_patroni'] }}"
  changed_when: true
  when: __conversion_to == 'pgpool'

- name: Remove the leader's key
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['drop_key'] }}"
  changed_when: true
  when: __conversion_to == 'pgpool'

- name: Keep who follows and who confirms
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['keep_state'] }}"
  changed_when: true
  when: __conversion_to == 'pgpool'

- name: Restart one standby after the other
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['move_standby'] }}"
  changed_when: true
  throttle: 1
  when: not __conversion_is_primary | bool
