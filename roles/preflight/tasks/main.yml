---
- name: Check the operating system
  ansible.builtin.assert:
    that:
      - ansible_facts['distribution'] in __preflight_supported
      - >-
        ansible_facts['distribution_major_version'] in __preflight_supported[ansible_facts['distribution']]
        + (__preflight_older[ansible_facts['distribution']] | default([]) if preflight_own_package | bool else [])
      - ansible_facts['service_mgr'] == 'systemd'
      - ansible_facts['architecture'] in ['x86_64', 'aarch64']
    fail_msg: >-
      {{ inventory_hostname }} runs {{ ansible_facts['distribution'] }} {{ ansible_facts['distribution_version'] }} with
      {{ ansible_facts['service_mgr'] }} on {{ ansible_facts['architecture'] }}; supported are Debian 12 and 13, Ubuntu
      22.04 and 24.04, AlmaLinux, Rocky Linux, RHEL and CentOS Stream 9, with systemd, on x86_64 and aarch64. Debian 11
      and EL 8 lack the libraries of pgmahout's package: build one there and name it with pgmahout_package, or bring the
      machine to a newer release.
    quiet: true

- name: Check that machine ids and host names are unique
  ansible.builtin.assert:
    that:
      - __preflight_machine_ids | unique | length == __preflight_machine_ids | length
      - __preflight_host_names | unique | length == __preflight_host_names | length
    fail_msg: >-
      Machine ids {{ __preflight_machine_ids | join(', ') }} and host names {{ __preflight_host_names | join(', ') }}
      must
      differ from node to node ({{ ansible_play_hosts | join(', ') }}). Cloned machines: empty /etc/machine-id, boot,
      and
      set a host name with hostnamectl.
    quiet: true
  run_once: true

- name: Check that the clocks agree
  ansible.builtin.assert:
    that:
      - (__preflight_clocks | max) - (__preflight_clocks | min) <= preflight_maximum_time_difference
    fail_msg: >-
      The clocks of {{ ansible_play_hosts | join(', ') }} differ by {{ (__preflight_clocks | max) -
      (__preflight_clocks | min) }} s
      (allowed: {{ preflight_maximum_time_difference }}). Let chrony or another service keep the time on every node.
    quiet: true
  run_once: true

- name: Check the node's address and device
  ansible.builtin.assert:
    that:
      - preflight_node.address in __preflight_addresses
      - preflight_interface | length > 0
    fail_msg: >-
      {{ preflight_node.address }} is not an address of {{ inventory_hostname }}, which has
      {{ __preflight_addresses | join(', ') }}. Set pgmahout_address to the node's address in
      {{ preflight_cluster.network }}; the VIP will be held by the device that has it.
    quiet: true

- name: Check memory and space
  ansible.builtin.assert:
    that:
      - ansible_facts['memtotal_mb'] >= preflight_minimum_memory_mb
      - __preflight_short_of_space | length == 0
    fail_msg: >-
      {{ inventory_hostname }} has {{ ansible_facts['memtotal_mb'] }} MiB of memory (at least
      {{ preflight_minimum_memory_mb }} are needed) and, in MiB, this free space: {{ preflight_probe.free_mb }} (at
      least
      {{ preflight_minimum_free_mb }} each).
    quiet: true

- name: Check that no other program uses our ports
  ansible.builtin.assert:
    that:
      - __preflight_taken | length == 0
    fail_msg: >-
      Another program listens on {{ inventory_hostname }} at {{ __preflight_taken | join(', ') }}. Stop it, or set other
      ports (pgmahout_postgresql_port, pgmahout_pgpool_port, pgmahout_pcp_port, pgmahout_watchdog_port,
      pgmahout_heartbeat_port; of HAProxy pgmahout_write_port, pgmahout_read_port, pgmahout_handover_port,
      pgmahout_stats_port, pgmahout_health_port).
    quiet: true

- name: Check that no other machine uses the VIP
  ansible.builtin.include_tasks: vip.yml
  when: not __preflight_vip_is_ours | bool
