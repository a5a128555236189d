---
- name: Collect this machine's facts
  ansible.builtin.set_fact:
    preflight_machine:
      facts: "{{ ansible_facts | dict2items | selectattr('key', 'in', __preflight_facts) | items2dict }}"
      probe: "{{ preflight_probe }}"
      address: "{{ preflight_node.address }}"
      interface: "{{ preflight_interface }}"

- name: Find out whether another machine uses the VIP
  ansible.builtin.include_tasks: vip.yml
  when:
    - preflight_cluster.vip | length > 0
    - preflight_cluster.vip not in __preflight_addresses

- name: Check the hook that moves the clients' address
  ansible.builtin.assert:
    that:
      - __preflight_hook is file
    fail_msg: >-
      pgmahout_entry_hook names {{ __preflight_hook }}, which is no file on this machine. Give an absolute path, or one
      relative to the inventory's directory. Nothing was changed.
    quiet: true
  vars:
    __preflight_hook: "{{ [inventory_dir, preflight_cluster.entrance.hook] | path_join }}"
  run_once: true
  when: preflight_cluster.entrance.hook | default('') | length > 0

- name: Check the machines and the network
  pgmahout_decide:
    question: machines
    of_nodes: preflight_machine
    optional: true
    given:
      cluster: "{{ preflight_cluster }}"
      neighbour: "{{ __preflight_neighbour.stdout | default('') }}"
      memory_mb: "{{ preflight_minimum_memory_mb }}"
      free_mb: "{{ preflight_minimum_free_mb }}"
      clocks_apart: "{{ preflight_maximum_time_difference }}"
      own_package: "{{ preflight_own_package | bool }}"
  run_once: true
