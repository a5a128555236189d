---
- name: Create this node's replication slot on the primary
  ansible.builtin.command:
    argv: "{{ __adoption_psql + ['--set=slot=' ~ __adoption_slot] }}"
    stdin: >-
      select pg_create_physical_replication_slot(:'slot', true)
      where not exists (select from pg_replication_slots where slot_name = :'slot')
    chdir: /
  delegate_to: "{{ adoption_host }}"
  become: true
  become_user: "{{ adoption_os_user }}"
  register: __adoption_slot_made
  changed_when: __adoption_slot_made.stdout | length > 0

- name: Restart the standby with the cluster's files
  ansible.builtin.include_tasks: restart.yml

- name: Wait for as long as the standby replays a backlog
  ansible.builtin.command:
    argv: ["{{ adoption_layout.libexec }}/guard", replayed]
    chdir: /
  become: true
  become_user: "{{ adoption_os_user }}"
  changed_when: false
  failed_when: false # the next task judges

# Until then the old slot retains the WAL that the standby needs.
- name: Wait until the standby streams through the new slot
  ansible.builtin.command:
    argv: "{{ __adoption_psql + ['--set=slot=' ~ __adoption_slot] }}"
    stdin: >-
      select state from pg_stat_replication join pg_replication_slots on active_pid = pid where slot_name = :'slot'
    chdir: /
  delegate_to: "{{ adoption_host }}"
  become: true
  become_user: "{{ adoption_os_user }}"
  register: __adoption_streaming
  changed_when: false
  until: __adoption_streaming.stdout == 'streaming'
  retries: 300
  delay: 1

- name: Drop the standby's old slot, which would retain WAL forever
  ansible.builtin.command:
    argv: "{{ __adoption_psql + ['--set=slot=' ~ __adoption_own_answer.slot] }}"
    stdin: >-
      select slot_name, pg_drop_replication_slot(slot_name) from pg_replication_slots
      where slot_name = :'slot' and slot_type = 'physical' and not active
    chdir: /
  delegate_to: "{{ adoption_host }}"
  become: true
  become_user: "{{ adoption_os_user }}"
  register: __adoption_slot_dropped
  changed_when: __adoption_slot_dropped.stdout | length > 0
  when: __adoption_own_answer.slot not in adoption_cluster.nodes | map(attribute='slot_name') | list
