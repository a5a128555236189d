---
- name: Install what the SELinux modules need
  ansible.builtin.dnf:
    name: [policycoreutils-python-utils, python3-libselinux, python3-libsemanage]
    state: present

- name: Set the SELinux type of the data and archive directories
  community.general.sefcontext:
    target: "{{ item }}(/.*)?"
    setype: postgresql_db_t
    state: present
  loop: "{{ [system_data_directory, system_archive_directory, system_wal_directory] | select | list }}"
  notify: Give the directories their SELinux type

- name: Let HAProxy use the cluster's ports
  ansible.posix.seboolean:
    name: haproxy_connect_any
    state: true
    persistent: true
  when: system_manifest | selectattr('destination', 'search', '/haproxy[.]cfg$') | list | length > 0
