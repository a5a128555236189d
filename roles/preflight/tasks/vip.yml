---
# Any connection attempt makes the kernel resolve the address, and the answer appears in its neighbour table. This needs
# no ping on the node, and finds hosts that drop pings.
- name: Try to connect to the VIP
  ansible.builtin.wait_for:
    host: "{{ preflight_cluster.vip }}"
    port: "{{ preflight_cluster.pgpool.port }}"
    connect_timeout: 1
    timeout: 2
  register: __preflight_call
  failed_when: false # no answer is expected
  check_mode: false
  run_once: true

- name: Look up the VIP in the neighbour table
  ansible.builtin.command:
    argv: [ip, neigh, show, to, "{{ preflight_cluster.vip }}"]
  register: __preflight_neighbour
  changed_when: false
  check_mode: false
  run_once: true

- name: Check that no machine answered at the VIP
  ansible.builtin.assert:
    that:
      - "'lladdr' not in __preflight_neighbour.stdout"
    fail_msg: >-
      Another machine answers at the VIP {{ preflight_cluster.vip }} ({{ __preflight_neighbour.stdout }}), and none
      of the
      nodes holds it. Choose a free address for pgmahout_vip, outside of any DHCP range.
    quiet: true
  run_once: true
