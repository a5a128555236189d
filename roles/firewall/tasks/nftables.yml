---
- name: Check the chain
  ansible.builtin.include_tasks: look.yml

- name: Open the ports in nftables
  when: __firewall_input_chains | length > 0
  block:
    - name: Create the directory of our rules
      ansible.builtin.file:
        path: "{{ __firewall_nftables_file | dirname }}"
        state: directory
        owner: root
        group: root
        mode: "0755"

    # "insert" puts them before a final drop or reject.
    - name: Write our rules
      ansible.builtin.copy:
        dest: "{{ __firewall_nftables_file }}"
        content: |
          # Written by pgmahout.
          {% for protocol, port, source in __firewall_rules | map('split') %}
          insert rule {{ __firewall_chain }} {{ 'ip6' if ':' in source else 'ip' }} saddr {{ source }} {{
            protocol }} dport {{ port }} accept comment "pgmahout"
          {% endfor %}
          {% for file in firewall_nftables_includes %}
          include "{{ file }}"
          {% endfor %}
        owner: root
        group: root
        mode: "0644"

    - name: Include our rules
      ansible.builtin.lineinfile:
        path: "{{ __firewall_service_file }}"
        line: include "{{ __firewall_nftables_file }}"
        insertafter: EOF
        validate: nft -c -f %s
      vars:
        ansible_remote_tmp: /tmp # Ansible warns when it makes one in a fresh home

    # A reload of nftables.service would empty the tables of other programs.
    - name: Load our rules
      ansible.builtin.command:
        argv: [sh, -s, --, "{{ __firewall_nftables_file }}", "{{ __firewall_chain }}",
               "{{ ansible_check_mode | ternary('look', 'load') }}"]
        stdin: "{{ lookup('ansible.builtin.file', 'load_rules') }}"
      register: __firewall_loaded
      changed_when: __firewall_loaded.stdout == 'differed'
      check_mode: false
