---
- name: Create the directory of our rules
  ansible.builtin.file:
    path: "{{ __firewall_nftables_file | dirname }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

# "insert" puts them before a final drop or reject; nftables.conf starts with "flush ruleset", so they never pile up.
- name: Write our rules
  ansible.builtin.copy:
    dest: "{{ __firewall_nftables_file }}"
    content: |
      # Written by pgmahout.
      insert rule {{ firewall_nftables_table }} {{ firewall_nftables_chain }} {{ __firewall_nft_family }} saddr {{
        firewall_network }} tcp dport { {{ firewall_tcp_ports | join(', ') }} } accept comment "pgmahout"
      {% if firewall_udp_ports | length > 0 %}
      insert rule {{ firewall_nftables_table }} {{ firewall_nftables_chain }} {{ __firewall_nft_family }} saddr {{
        firewall_network }} udp dport { {{ firewall_udp_ports | join(', ') }} } accept comment "pgmahout"
      {% endif %}
      {% for file in firewall_nftables_includes %}
      include "{{ file }}"
      {% endfor %}
      {{ 'insert rule ' ~ firewall_nftables_table ~ ' ' ~ firewall_nftables_chain ~ ' ' ~ __firewall_watched
        ~ ' comment "pgmahout";' if firewall_watched_tcp_ports | length > 0 else '' -}}
    owner: root
    group: root
    mode: "0644"
  notify: Reload nftables

- name: Include our rules
  ansible.builtin.lineinfile:
    path: "{{ firewall_nftables_conf }}"
    line: include "{{ __firewall_nftables_file }}"
    insertafter: EOF
    validate: nft -c -f %s
  notify: Reload nftables
  when: not ansible_check_mode
