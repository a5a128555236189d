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
  when: preflight_cluster.vip not in __preflight_addresses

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
