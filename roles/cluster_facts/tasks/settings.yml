---
# Ansible reads such directories only beside the file that holds the play.
- name: Warn that group_vars beside the playbooks is ignored
  ansible.builtin.debug:
    msg: >-
      {{ item }} applies to none of pgmahout's playbooks. Put the settings beside the inventory, where every playbook
      and command finds them.
  loop: >-
    {{ [__cluster_facts_root ~ '/group_vars', __cluster_facts_root ~ '/playbooks/group_vars'] | select('exists')
    | list }}
  run_once: true

- name: Resolve the settings
  pgmahout_settings:
  register: __cluster_facts_resolved
  no_log: true

- name: Store the settings
  ansible.builtin.set_fact:
    cluster_facts_settings: "{{ __cluster_facts_resolved.settings }}"
    __cluster_facts_unresolved: "{{ __cluster_facts_resolved.unresolved }}"
  no_log: true
