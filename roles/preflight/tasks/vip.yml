---
# The table remembers a holder that is gone, as after an uninstall.
- name: Forget who has answered at the VIP
  ansible.builtin.command:
    argv: [ip, neigh, flush, to, "{{ preflight_cluster.vip }}"]
  changed_when: false
  check_mode: false
  run_once: true

# Any connection attempt makes the kernel resolve the address, and the answer appears in its neighbour table. This needs
# no ping on the node, and finds hosts that drop pings.
- name: Try to connect to the VIP
  ansible.builtin.wait_for:
    host: "{{ preflight_cluster.vip }}"
    port: "{{ preflight_cluster.pgpool.port }}"
    connect_timeout: 1
    timeout: 2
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
