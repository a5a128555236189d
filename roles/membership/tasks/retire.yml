---
- name: Stop its guard, its cluster manager, its HAProxy, its backups and its monitoring
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: >-
    {{ ([membership_layout.guard_service,
    membership_layout.arbiter_service | default(membership_layout.pgpool_service)]
    | select | list
    + [membership_layout.postgresql_service] | select('search', 'patroni') | list
    + ([membership_layout.proxy_service] if membership_manifest | selectattr('stage', 'equalto', 'proxy') | list
    else [])
    + ([membership_layout.archive_service] if __membership_has_backups | bool else []))
    | map('regex_replace', '$', '.service') | list
    + (membership_manifest | selectattr('stage', 'equalto', 'monitoring') | map(attribute='destination')
    | select('search', '[.]service$') | map('basename') | list)
    + ([membership_layout.backup_service ~ '.timer'] if __membership_has_backups | bool else []) }}
  vars:
    __membership_has_backups: "{{ membership_manifest | selectattr('stage', 'equalto', 'backup') | list | length > 0 }}"

# What lets somebody in elsewhere. Its own description and the keys that it lets in stay until it is removed, for the
# others ask it whether it is down; site.yml brings all of it back.
- name: Remove the cluster's passwords and keys from its server's user
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  become: true
  become_user: "{{ membership_os_user }}"
  loop: "{{ __membership_secrets | select('match', __membership_his) | list + __membership_keys }}"

- name: Remove them from where root keeps them, with what that user may do as root
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __membership_secrets | reject('match', __membership_his) | list + __membership_of_root }}"

- name: Say what comes next
  ansible.builtin.debug:
    msg: >-
      {{ membership_node }} is down and stays down; its data are as they were. Now take it out of the group postgres
      of the inventory and run playbooks/remove_node.yml -e node={{ membership_node }}. To take it back instead:
      pgmahout unfence {{ membership_node }}, then site.yml.
  when: not ansible_check_mode
