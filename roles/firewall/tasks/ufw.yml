---
- name: Open the ports in ufw
  community.general.ufw:
    rule: allow
    direction: in
    proto: "{{ item.0 }}"
    to_port: "{{ item.1 }}"
    from_ip: "{{ item.2 }}"
    # "ufw limit" on SSH would throttle the nodes, so these rules come first.
    insert: "{{ 0 if item | join(' ') in __firewall_ssh_rules else omit }}"
    insert_relative_to: "{{ 'first-ipv6' if ':' in item.2 else 'first-ipv4' }}"
    comment: pgmahout
  loop: "{{ __firewall_rules | map('split') | list }}"

- name: Close the former ports in ufw
  community.general.ufw:
    delete: true
    rule: allow
    direction: in
    proto: "{{ item.0 }}"
    to_port: "{{ item.1 }}"
    from_ip: "{{ item.2 }}"
  loop: "{{ __firewall_stale | map('split') | list }}"
