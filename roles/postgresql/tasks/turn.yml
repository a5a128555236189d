---
# A host whose turn it is not would not be missed otherwise.
- name: Check that every node still answers
  ansible.builtin.command:
    argv: ["true"]
  changed_when: false

# A primary pauses automatic failover meanwhile: a promoted standby would have other parameters.
- name: Restart PostgreSQL on the next node
  ansible.builtin.command:
    argv: ["{{ postgresql_layout.libexec }}/guard", restart, "{{ postgresql_primary }}"]
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_restarted
  changed_when: true
  failed_when: false # the next tasks judge
  when: postgresql_turn == inventory_hostname

# Only postgresql.conf: the server has already accepted the access rules in a reload.
- name: Restore the old configuration on the nodes that have not restarted with the new one
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: put_back
  vars:
    rendered_files_stage: postgresql
    rendered_files_manifest: "{{ postgresql_manifest }}"
    rendered_files_unit: "{{ __postgresql_unit }}"
    rendered_files_state: reloaded
    rendered_files_problem: "{{ __postgresql_of_turn.stdout }}"
    rendered_files_since: "{{ __postgresql_unit_state.started | default(0) }}"
    rendered_files_which: /postgresql[.]conf$
  when:
    - __postgresql_of_turn.stdout | default('') is search('not start')
    - inventory_hostname not in __postgresql_turns.order[:__postgresql_turns.order.index(postgresql_turn)]

- name: Check that PostgreSQL has come back
  ansible.builtin.assert:
    that:
      - __postgresql_of_turn.rc | default(0) == 0
    fail_msg: >-
      {{ postgresql_turn }} was to be restarted, and the run stops here: {{ __postgresql_of_turn.stdout | default('')
      or __postgresql_of_turn.stderr | default('') or __postgresql_of_turn.msg | default('') }}
    quiet: true
