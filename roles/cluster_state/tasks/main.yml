---
- name: Probe the node
  pgmahout_probe:
    data_directory: "{{ cluster_state_cluster.postgresql.data_directory }}"
    bin_directory: "{{ cluster_state_layout.postgresql_bin }}"
    socket_directory: "{{ cluster_state_layout.postgresql_socket }}"
    port: "{{ cluster_state_cluster.postgresql.port }}"
    superuser: "{{ cluster_state_cluster.postgresql.superuser }}"
    session_options: "{{ cluster_state_layout.session_options | default('') }}"
    paths:
      - "{{ cluster_state_cluster.postgresql.data_directory }}"
      - "{{ cluster_state_cluster.postgresql.archive_directory }}"
    files: "{{ cluster_state_files }}"
    packages: "{{ cluster_state_packages + cluster_state_further_packages + ['pgmahout-node'] }}"
    state_directory: "{{ cluster_state_layout.state }}"
    description: "{{ cluster_state_layout.etc }}/cluster.json"
    units: "{{ __cluster_state_own_units | select | list + cluster_state_units }}"
    inventory: "{{ __cluster_state_inventory }}"
  register: cluster_state_probe

- name: Find the primary, and refuse a state that a run could make worse
  pgmahout_decide:
    question: state
    of_nodes: cluster_state_probe
    given:
      cluster: "{{ cluster_state_cluster }}"
      ids: "{{ cluster_state_ids }}"
      initial_primary: "{{ cluster_state_initial_primary }}"
      leaving: "{{ cluster_state_leaving | string }}"
      converting: "{{ cluster_state_converting | bool }}"
  register: cluster_state_seen
  run_once: true

- name: Check that the command gave the whole answer
  ansible.builtin.assert:
    that:
      - cluster_state_seen.follows is defined
    fail_msg: "Nothing was changed: The pgmahout command is older than the roles. Build or install their version."
    quiet: true
  run_once: true

- name: Set the facts that later plays use
  ansible.builtin.set_fact:
    cluster_state_is_bare: >-
      {{ cluster_state_packages | difference(cluster_state_probe.packages.keys() | list) | length > 0 }}
    cluster_state_exists: "{{ cluster_state_seen.exists }}"
    cluster_state_adopted: "{{ cluster_state_seen.adopted }}"
    cluster_state_adopted_standbys: "{{ cluster_state_seen.adopted_standbys }}"
    cluster_state_primary: "{{ cluster_state_seen.primary }}"
    cluster_state_follows: "{{ cluster_state_seen.follows }}"
    cluster_state_probe: >-
      {{ cluster_state_probe | combine({'data': {'standby': inventory_hostname in cluster_state_seen.standbys}},
      recursive=true) }}

# On a bare host the packages will add files and directories, so later roles must check the files themselves.
- name: Pass the probed file states to later roles
  ansible.builtin.set_fact:
    cluster_state_files_known: "{{ {} if cluster_state_is_bare else cluster_state_probe.files }}"
