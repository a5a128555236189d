---
- name: Open the ports in firewalld, and close the former ones
  ansible.posix.firewalld:
    rich_rule: >-
      rule family="{{ 'ipv6' if ':' in item.2 else 'ipv4' }}" source address="{{ item.2 }}" port port="{{ item.1 }}"
      protocol="{{ item.0 }}" accept
    permanent: true
    immediate: true
    state: "{{ 'disabled' if item | join(' ') in __firewall_stale else 'enabled' }}"
  loop: "{{ (__firewall_rules + __firewall_stale) | map('split') | list }}"
