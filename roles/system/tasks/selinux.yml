---
- name: Install what the SELinux modules need
  ansible.builtin.dnf:
    name: [policycoreutils-python-utils, python3-libselinux]
    state: present

- name: Set the SELinux type of the data and archive directories
  community.general.sefcontext:
    target: "{{ item }}(/.*)?"
    setype: postgresql_db_t
    state: present
  loop:
    - "{{ system_data_directory }}"
    - "{{ system_archive_directory }}"
  notify: Give the directories their SELinux type
