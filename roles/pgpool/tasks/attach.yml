---
- name: Attach the backends that are marked down
  ansible.builtin.command:
    argv: "{{ [pgpool_layout.pcp_bin ~ '/pcp_attach_node'] + __pgpool_pcp_options + ['-n', item] }}"
    chdir: /
  become: true
  become_user: "{{ pgpool_os_user }}"
  register: __pgpool_attached
  changed_when: true
  # The error "failover is in progress" is temporary.
  until: __pgpool_attached.rc == 0
  retries: 10
  delay: 3
  loop: "{{ __pgpool_down }}"
  run_once: true

- name: Ask Pgpool-II for its backends again
  ansible.builtin.command:
    argv: "{{ __pgpool_show_nodes }}"
    chdir: /
  environment:
    PGCONNECT_TIMEOUT: "3"
  become: true
  become_user: "{{ pgpool_os_user }}"
  register: __pgpool_nodes
  changed_when: false
  failed_when: false # the next round, and finally the role's last check, handle a node that stays down
  until: __pgpool_nodes.rc == 0 and __pgpool_down | length == 0
  retries: "{{ pgpool_attach_seconds // 2 }}"
  delay: 2
  run_once: true
