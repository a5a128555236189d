---
# Otherwise the node would be stopped, and remove_node.yml would then refuse the inventory without it.
- name: Check that enough nodes remain
  ansible.builtin.assert:
    that:
      - membership_cluster.nodes | length > membership_fewest_nodes | int
    fail_msg: >-
      The cluster manager needs {{ membership_fewest_nodes }} nodes to survive the loss of one. Add the successor of
      {{ membership_node }} with playbooks/add_node.yml first. Nothing was changed.
    quiet: true

- name: Check that the primary keeps a successor
  ansible.builtin.assert:
    that:
      - __membership_leaders | difference([membership_node]) | length >= 2
    fail_msg: >-
      Without {{ membership_node }}, only one node could be primary. Replace its machine with
      playbooks/replace_node.yml, or add its successor first. Nothing was changed.
    quiet: true
  when: __membership_leaders | length < membership_cluster.nodes | length

- name: Ask pgmahout whether the cluster can run without the node
  ansible.builtin.command:
    argv: "{{ __membership_fence + __membership_inventories + __membership_given + ['--dry-run'] }}"
    stdin: "{{ membership_facts | to_json if membership_facts | length > 0 else omit }}"
  register: __membership_asked
  changed_when: false
  failed_when: false # the next task fails and shows the output
  check_mode: false
  no_log: true # the settings among the facts hold secrets
  delegate_to: localhost
  become: false

- name: Check that the cluster can run without the node
  ansible.builtin.assert:
    that:
      - __membership_asked.rc == 0
    fail_msg: "{{ __membership_asked.stdout_lines + __membership_asked.stderr_lines }}"
    quiet: true

# Otherwise this service would reattach the node right after it is detached.
- name: Stop the node's repair service
  ansible.builtin.systemd:
    name: "{{ membership_layout.heal_service }}.service"
    state: stopped
    enabled: false

- name: Detach the node, so that read-only sessions move to the others
  ansible.builtin.command:
    argv:
      - "{{ membership_layout.pcp_bin }}/pcp_detach_node"
      - -h
      - 127.0.0.1
      - -p
      - "{{ membership_cluster.pgpool.pcp_port | string }}"
      - -U
      - "{{ membership_cluster.pgpool.user }}"
      - -w
      - -n
      - "{{ membership_number | string }}"
    chdir: /
  become: true
  become_user: "{{ membership_os_user }}"
  changed_when: true
  failed_when: false # if this fails, those sessions end when the server stops, and reconnect
  timeout: "{{ 30 * pgmahout_slowness | default(1) | int }}"
  when:
    - not ansible_check_mode
    - membership_node in __membership_backends
    - membership_units[membership_layout.pgpool_service].active | default('') == 'active'
    - not (__membership_asked.stdout | from_json).nothing_to_do
