---
# The priority tells our rules from the user's equal ones. As without one, a rule that denies comes first.
- name: Open the ports in firewalld, and close the former ones
  ansible.posix.firewalld:
    rich_rule: rule priority="5432" {{ __firewall_rich_rule }}
    permanent: true
    immediate: true
    state: "{{ 'disabled' if item | join(' ') in __firewall_stale else 'enabled' }}"
  loop: "{{ (__firewall_rules + __firewall_stale) | map('split') | list }}"

- name: Remove the recorded rules that lack the priority
  ansible.posix.firewalld:
    rich_rule: rule {{ __firewall_rich_rule }}
    permanent: true
    immediate: true
    state: disabled
  loop: "{{ [] if __firewall_is_marked else __firewall_former | map('split') | list }}"
