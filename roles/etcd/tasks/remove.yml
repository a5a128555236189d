---
- name: Stop and disable etcd
  ansible.builtin.systemd:
    name: pgmahout-etcd.service
    state: stopped
    enabled: false

# With its old data the node could never join again.
- name: Remove etcd's data
  ansible.builtin.file:
    path: /var/lib/pgmahout-etcd/member
    state: absent
