---
- name: List the chains of nftables
  ansible.builtin.command:
    argv: [nft, --json, list, chains]
  register: __firewall_listed
  changed_when: false
  check_mode: false

- name: Look for the file that nftables.service loads
  ansible.builtin.stat:
    path: "{{ __firewall_service_file }}"
  register: __firewall_conf

- name: Check that nftables has the chain and the file for our rules
  ansible.builtin.assert:
    that:
      - __firewall_chain in __firewall_input_chains
      - __firewall_conf.stat.exists
    fail_msg: >-
      The ports must be opened in the chain "{{ __firewall_chain }}" of
      {{ __firewall_service_file }}{{ '' if __firewall_conf.stat.exists else ', which does not exist' }}. Incoming
      traffic passes: {{ __firewall_input_chains | join(', ') }}. Set firewall_nftables_table, firewall_nftables_chain
      and firewall_nftables_conf to match, or open the ports yourself and set pgmahout_firewall to none.
    quiet: true
  when: __firewall_input_chains | length > 0
