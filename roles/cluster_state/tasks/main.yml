---
- name: Probe the node
  pgmahout_probe:
    data_directory: "{{ cluster_state_cluster.postgresql.data_directory }}"
    bin_directory: "{{ cluster_state_layout.postgresql_bin }}"
    socket_directory: "{{ cluster_state_layout.postgresql_socket }}"
    port: "{{ cluster_state_cluster.postgresql.port }}"
    superuser: "{{ cluster_state_cluster.postgresql.superuser }}"
    paths:
      - "{{ cluster_state_cluster.postgresql.data_directory }}"
      - "{{ cluster_state_cluster.postgresql.archive_directory }}"
    files: "{{ cluster_state_files }}"
    packages: "{{ cluster_state_packages + cluster_state_further_packages + ['pgmahout-node', 'pgmahout'] }}"
    state_directory: "{{ cluster_state_layout.state }}"
    description: "{{ cluster_state_layout.etc }}/cluster.json"
    units: "{{ __cluster_state_own_units + cluster_state_units }}"
    inventory: "{{ __cluster_state_inventory }}"
  register: cluster_state_probe

# This check comes first: otherwise a foreign server would be mistaken for the cluster's primary.
- name: Refuse to take over foreign files or servers
  ansible.builtin.assert:
    that:
      - cluster_state_probe.obstacles | default([]) | length == 0
    fail_msg: "Nothing was changed. {{ cluster_state_probe.obstacles | default([]) | join(' ') }}"
    quiet: true

- name: Check that the cluster runs the configured stack
  ansible.builtin.assert:
    that:
      - cluster_state_converting or (__cluster_state_same_stack | bool and not __cluster_state_half_converted | bool)
    fail_msg: >-
      Nothing was changed. The cluster does not run the stack that pgmahout_stack names, or not on all nodes yet.
      playbooks/convert.yml changes it while clients write.
    quiet: true

- name: Refuse changes that Patroni does not support
  ansible.builtin.assert:
    that:
      - not cluster_state_probe.adopting
      - __cluster_state_deployed.patroni | default(cluster_state_cluster.patroni) == cluster_state_cluster.patroni
      - __cluster_state_deployed.patroni is not defined or __cluster_state_deployed.name == cluster_state_cluster.name
    fail_msg: >-
      Nothing was changed. {{ 'Take the server over with the stack pgpool, then run playbooks/convert.yml.'
      if cluster_state_probe.adopting else 'Patroni and etcd find each other by the name of the cluster and by their
      ports. Set them back to ' ~ __cluster_state_deployed.name | default('') ~ ', '
      ~ __cluster_state_deployed.patroni | default({}) | to_json ~ '.' }}
    quiet: true
  when: cluster_state_cluster.patroni is defined and cluster_state_probe.data.state == 'cluster'

- name: Summarise the node's state
  ansible.builtin.set_fact:
    cluster_state_is_bare: >-
      {{ cluster_state_packages | difference(cluster_state_probe.packages.keys() | list) | length > 0 }}
    cluster_state_summary:
      name: "{{ inventory_hostname }}"
      data: "{{ cluster_state_probe.data.state }}"
      standby: "{{ cluster_state_probe.data.standby | default(false) }}"
      identifier: "{{ cluster_state_probe.data.system_identifier | default('') | string }}"
      timeline: "{{ cluster_state_probe.data.timeline | default(0) | int }}"
      running: "{{ cluster_state_probe.server.in_recovery is defined }}"
      primary: "{{ not cluster_state_probe.server.in_recovery | default(true) }}"
      error: "{{ cluster_state_probe.server.error | default('') }}"
      fence: "{{ cluster_state_probe.data.fence | default('') }}"
      members: "{{ cluster_state_probe.members }}"

- name: Combine the states of all nodes
  ansible.builtin.set_fact:
    cluster_state_seen: "{{ __cluster_state_seen }}"
  vars:
    __cluster_state_all: "{{ groups['postgres'] | map('extract', hostvars, 'cluster_state_summary') | list }}"
  run_once: true

- name: Refuse a state that a run could make worse
  ansible.builtin.assert:
    that:
      - cluster_state_seen.foreign | length == 0
      - cluster_state_seen.broken | length == 0
      - cluster_state_seen.identifiers | length <= 1
      - cluster_state_seen.primaries | length <= 1
      - __cluster_state_certain | bool
      - cluster_state_seen.primaries | length > 0 or cluster_state_seen.fenced | length == 0
    fail_msg: "{{ __cluster_state_message }}"
    quiet: true
  run_once: true

# Otherwise a new, empty cluster would be created where the user expects the old data.
- name: Check that the server to adopt exists
  ansible.builtin.assert:
    that:
      - cluster_state_cluster.adopt | default('') == '' or cluster_state_seen.holders | length > 0
    fail_msg: >-
      Nothing was changed. The cluster is to be made from the PostgreSQL on
      {{ cluster_state_cluster.adopt | default('') }}, and none has its data in
      {{ cluster_state_cluster.postgresql.data_directory }} there. Have pgmahout init --adopt describe the server, or
      take pgmahout_adopt out for a new cluster.
    quiet: true
  run_once: true

- name: Refuse to adopt a standby without its primary
  ansible.builtin.assert:
    that:
      - __cluster_state_adopting | length == 0 or cluster_state_cluster.adopt in __cluster_state_adopting
    fail_msg: >-
      Nothing was changed. The standby on {{ __cluster_state_adopting | join(', ') }} was made by hand, and can only be
      adopted together with its primary. Remove it (pg_dropcluster --stop) to have it cloned again.
    quiet: true
  run_once: true

- name: Check that the inventory lists every running node
  ansible.builtin.assert:
    that:
      - cluster_state_seen.missing | difference([cluster_state_leaving]) | length == 0
    fail_msg: >-
      Nothing was changed. The running cluster has {{ cluster_state_seen.missing | join(', ') }}, and the inventory has
      not. Remove a node with playbooks/retire_node.yml and playbooks/remove_node.yml; otherwise put it back into the
      group postgres.
    quiet: true
  run_once: true

# Pgpool-II identifies servers by id: with changed ids in its files, a running Pgpool-II would confuse the servers.
- name: Check that no running node gets a new id
  ansible.builtin.assert:
    that:
      - cluster_state_seen.renumbered | length == 0 or cluster_state_leaving in cluster_state_seen.missing
    fail_msg: >-
      Nothing was changed. {{ cluster_state_seen.renumbered | join(', ') }} would get another number in Pgpool-II. List
      new hosts after the others, or give each the number that it has:{% for name in cluster_state_seen.known %} {{ name
      }} pgmahout_node_id: {{ cluster_state_seen.known[name].id }}{{ '' if loop.last else ',' }}{% endfor %}.
    quiet: true
  run_once: true

- name: Determine the primary
  ansible.builtin.set_fact:
    cluster_state_exists: "{{ cluster_state_seen.holders | length > 0 }}"
    cluster_state_adopted: >-
      {{ cluster_state_cluster.adopt if __cluster_state_adopting | length > 0 else '' }}
    cluster_state_adopted_standbys: >-
      {{ __cluster_state_adopting | reject('equalto', cluster_state_cluster.adopt | default('')) | list }}
    cluster_state_primary: >-
      {{ (cluster_state_seen.primaries + cluster_state_seen.candidates + [cluster_state_initial_primary]) | first }}
  run_once: true

# On a bare host the packages will add files and directories, so later roles must check the files themselves.
- name: Pass the probed file states to later roles
  ansible.builtin.set_fact:
    cluster_state_files_known: "{{ {} if cluster_state_is_bare else cluster_state_probe.files }}"
