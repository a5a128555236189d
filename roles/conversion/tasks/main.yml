---
- name: Check that there is something to convert
  ansible.builtin.assert:
    that:
      - conversion_probe.deployed | length > 0
      - __conversion_from != __conversion_to or __conversion_begun | bool
    fail_msg: >-
      Nothing was changed. {{ inventory_hostname }} already runs the stack {{ __conversion_to }}. Set pgmahout_stack to
      the one that you want.
    quiet: true

# A witness confirms commits on one stack only, and a delayed standby does not stream after its restart.
- name: Check that every node keeps up with the primary
  ansible.builtin.assert:
    that:
      - conversion_host.node.is_backend | default(true)
    fail_msg: >-
      Nothing was changed. {{ inventory_hostname }} is a witness or a delayed standby, which cannot change its stack.
      Make it an ordinary standby first.
    quiet: true

- name: Check that clients can stay connected through HAProxy
  ansible.builtin.assert:
    that:
      - conversion_probe.deployed.proxy | default(none) == conversion_cluster.proxy | default({})
      - conversion_probe.deployed.name == conversion_cluster.name
    fail_msg: >-
      Nothing was changed. Clients need HAProxy's ports before and after. Set pgmahout_haproxy to true, run site.yml
      with the old stack, move the clients there, and change nothing but the stack in this run.
    quiet: true

- name: Check that the cluster is healthy
  ansible.builtin.assert:
    that:
      - not conversion_probe.server.in_recovery | default(true) or conversion_probe.server.receiving | default(false)
      - conversion_probe.paused | length == 0
    fail_msg: >-
      Nothing was changed. {{ inventory_hostname }} is paused, or is neither primary nor streaming. See pgmahout status.
    quiet: true
  when: __conversion_is_primary | bool and not conversion_probe.server or not __conversion_begun | bool

# Pgpool-II's pools raise the default of max_connections, and the other stack has no pools. A description says 0 if
# the pools follow the memory.
- name: Check that the servers will admit as many clients as now
  ansible.builtin.assert:
    that:
      - not 0 < conversion_cluster.postgresql.max_connections < conversion_probe.server.max_connections | default(0)
    fail_msg: >-
      Nothing was changed. max_connections would fall from {{ conversion_probe.server.max_connections | default(0) }} to
      {{ conversion_cluster.postgresql.max_connections }}. Set pgmahout_max_connections to the one that you want.
    quiet: true
  when: pgmahout_max_connections | default(0) | int == 0 and not __conversion_begun | bool

- name: Show the steps
  ansible.builtin.debug:
    msg: "{{ __conversion_plan[__conversion_to] }}"
  changed_when: ansible_check_mode
  run_once: true
