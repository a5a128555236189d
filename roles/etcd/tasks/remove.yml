---
- name: Stop etcd for good
  ansible.builtin.systemd:
    name: pgmahout-etcd.service
    state: stopped
    enabled: false

# With them it could never join again.
- name: Remove its data
  ansible.builtin.file:
    path: /var/lib/pgmahout-etcd/member
    state: absent
