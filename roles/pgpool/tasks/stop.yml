---
- name: Stop Pgpool-II
  ansible.builtin.systemd:
    name: "{{ __pgpool_unit }}"
    state: stopped

# The file has one line per server, in the order of the old ids.
- name: Remove Pgpool-II's status file
  ansible.builtin.file:
    path: "{{ pgpool_layout.pgpool_log }}/pgpool_status"
    state: absent
  become: true
  become_user: "{{ pgpool_os_user }}"
