---
# Ansible reads such directories only beside the playbook named on the command line.
- name: Warn that group_vars beside site.yml is ignored
  ansible.builtin.debug:
    msg: >-
      {{ playbook_dir | dirname }}/group_vars applies to site.yml but not to this playbook. Put the settings beside the
      inventory, where every playbook and command finds them.
  when:
    - playbook_dir | basename == 'playbooks'
    - (playbook_dir | dirname ~ '/group_vars') is exists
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
