---
# pgmahout-heal keeps all this up afterwards.
- name: Put the cluster's own logins in order
  ansible.builtin.command:
    argv: ["{{ postgresql_layout.libexec }}/guard", logins]
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_logins
  changed_when: "'changed: ' in __postgresql_logins.stderr | default('')"
  when:
    - not ansible_check_mode
    - postgresql_layout.node_role is defined
