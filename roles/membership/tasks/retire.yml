---
- name: Stop the node's guard, cluster manager, PgBouncer, HAProxy, backups and monitoring
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: >-
    {{ ([membership_layout.guard_service,
    membership_layout.arbiter_service | default(''),
    membership_layout.manager_service | default(membership_layout.pgpool_service)] | select | unique | list
    + (membership_manifest | selectattr('on_change', 'equalto', 'restart_pooler') | map(attribute='destination')
    | map('basename') | map('splitext') | map('first') | list)
    + ([membership_layout.proxy_service] if membership_manifest | selectattr('stage', 'equalto', 'proxy') | list
    else []))
    | map('regex_replace', '$', '.service') | list
    + (membership_manifest | selectattr('stage', 'equalto', 'monitoring') | map(attribute='destination')
    | select('search', '[.]service$') | map('basename') | list)
    + (membership_manifest | selectattr('stage', 'equalto', 'backup') | map(attribute='destination')
    | select('search', '-archive(-second)?[.]service$|[.]timer$') | map('basename') | list) }}

# Removes the credentials for other hosts. The cluster description and authorized_keys stay until the node is removed,
# because the other nodes must still ask whether it is down. site.yml restores everything.
- name: Remove the passwords and keys of the PostgreSQL user
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  become: true
  become_user: "{{ membership_os_user }}"
  loop: "{{ __membership_secrets | select('match', __membership_his) | list + __membership_keys }}"

- name: Remove root's copies of the secrets, and the sudo rules
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __membership_secrets | reject('match', __membership_his) | list + __membership_of_root }}"

- name: Show the next step
  ansible.builtin.debug:
    msg: >-
      {{ membership_node }} is down and stays down; its data are as they were. Now take it out of the group postgres
      of the inventory and run playbooks/remove_node.yml -e node={{ membership_node }}. To take it back instead:
      pgmahout unfence {{ membership_node }}, then site.yml.
  when: not ansible_check_mode
