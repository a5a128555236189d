---
# Uses the cluster description on the nodes, because the inventory does not list the node.
- name: Get the cluster's status from the primary
  ansible.builtin.command:
    argv: [pgmahout, status, --json]
    chdir: /
  register: __membership_status
  changed_when: false
  failed_when: false # 1 and 7 mean that a node is down; the next task decides
  check_mode: false
  timeout: "{{ 60 * pgmahout_slowness | default(1) | int }}"
  when: inventory_hostname == membership_primary

- name: Check that the node is fenced or permanently lost
  pgmahout_decide:
    question: leaving
    given:
      node: "{{ membership_node | string }}"
      primary: "{{ membership_primary }}"
      gone: "{{ membership_gone | bool }}"
      status: "{{ __membership_status }}"
  when: inventory_hostname == membership_primary

# After this, every commit that only the leaving node had confirmed is on the other standbys too.
- name: Wait for the other standbys
  ansible.builtin.import_tasks: flushed.yml

- name: Check that the other standbys have caught up
  ansible.builtin.assert:
    that:
      - __membership_behind | length == 0
      - __membership_connected | length == 0
    fail_msg: >-
      Nothing was changed. {{ membership_node ~ ' streams from ' ~ membership_primary ~ ', so it is not gone: put it'
      ~ ' back into the inventory and run playbooks/retire_node.yml first.' if __membership_connected | length > 0
      else __membership_behind | join(', ') ~ ' did not receive within ' ~ membership_wait_seconds ~ ' s what '
      ~ membership_primary ~ ' had written, which ' ~ membership_node ~ ' may have confirmed alone. See pgmahout'
      ~ ' status, and run this again when all stream.' }}
    quiet: true
  when: inventory_hostname == membership_primary

- name: Look for the node's replication slot
  ansible.builtin.command:
    argv: "{{ __membership_psql + ['--command=' ~ __membership_slot_query] }}"
    chdir: /
  become: true
  become_user: "{{ membership_os_user }}"
  register: __membership_slot
  changed_when: false
  check_mode: false
  when: membership_layout.postgresql_service | length > 0

- name: Show what would be dropped
  ansible.builtin.debug:
    msg: "Would drop the replication slot {{ membership_slot }}."
  changed_when: true
  when:
    - ansible_check_mode
    - __membership_slot.stdout | default('') | length > 0

- name: Drop the node's replication slot
  ansible.builtin.command:
    argv: "{{ __membership_psql + ['--command=select pg_drop_replication_slot(' ~ __membership_slot_text ~ ')'] }}"
    chdir: /
  become: true
  become_user: "{{ membership_os_user }}"
  changed_when: true
  when:
    - not ansible_check_mode
    - __membership_slot.stdout | default('') | length > 0
