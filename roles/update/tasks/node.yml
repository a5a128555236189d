---
# Asked now rather than taken from the plan, because the primary may have changed since.
- name: Ask PostgreSQL whether it is the primary
  ansible.builtin.command:
    argv: "{{ __update_is_in_recovery }}"
    chdir: /
  environment:
    LC_ALL: C
    PGCONNECT_TIMEOUT: "5"
  become: true
  become_user: "{{ update_os_user }}"
  register: __update_recovery
  changed_when: false
  failed_when: false # a stopped server is not the primary, and is started below
  when: "'postgresql' in update_node.restarts"

# A server that is busy or refuses the login may well be the primary.
- name: Check that PostgreSQL answered or is stopped
  ansible.builtin.assert:
    that:
      - __update_recovery.rc == 0 or __update_recovery.stderr is search('No such file or directory|Connection refused')
    fail_msg: >-
      {{ inventory_hostname }} was not updated: its PostgreSQL runs and does not say whether it is the primary
      ({{ __update_recovery.stderr }}). See pgmahout diagnose, then run the update again.
    quiet: true
  when: "'postgresql' in update_node.restarts"

# The files of a running primary are never replaced: new sessions load libraries, which must fit the server.
- name: Switch over to a standby
  ansible.builtin.include_role:
    name: operation
    apply:
      delegate_to: localhost
      become: false
  vars:
    operation_name: switchover
    operation_command: "{{ update_command }}"
    operation_timeout: "{{ update_wait_seconds }}"
  when: __update_recovery.stdout | default('') == 'f'

- name: Update the pgmahout package
  ansible.builtin.include_role:
    name: tools
    tasks_from: package_only
  when: __update_ours | bool

# An earlier run was interrupted between installation and restart.
- name: Restart the pgmahout services that run replaced executables
  ansible.builtin.systemd:
    name: "{{ item }}.service"
    state: restarted
    daemon_reload: true
  loop: ["{{ update_layout.guard_service }}", "{{ update_layout.heal_service }}"]
  when:
    - "'pgmahout' in update_node.restarts"
    - not __update_ours | bool

# policy-rc.d 101: the packages' scripts neither stop nor start a server. needrestart does not either.
- name: Install the packages
  ansible.builtin.apt:
    name: "{{ __update_packages }}"
    state: present
    only_upgrade: true
    update_cache: true
    install_recommends: false
    fail_on_autoremove: true
    policy_rc_d: 101
    lock_timeout: 300
  environment:
    NEEDRESTART_SUSPEND: "1"
  when: __update_packages | length > 0

# Debian's package changes the mode on every upgrade.
- name: Restore the mode of pool_passwd
  ansible.builtin.file:
    path: "{{ update_layout.pgpool_conf }}/pool_passwd"
    state: file
    mode: "0600"
  when: __update_packages | select('match', 'pgpool2=') | list | length > 0

# Each unit lets the clients' address leave before it stops.
- name: Restart HAProxy and PgBouncer
  ansible.builtin.systemd:
    name: "{{ update_layout[__update_proxies[item]] }}.service"
    state: restarted
  loop: "{{ update_node.restarts | select('in', __update_proxies) | list }}"

- name: Wait until this node leads clients to the primary again
  ansible.builtin.uri:
    url: http://127.0.0.1:{{ update_cluster.proxy.statistics_port }}/route
    use_proxy: false
  register: __update_route
  until: __update_route.status == 200
  retries: 60
  delay: 1
  when: update_node.restarts | select('in', __update_proxies) | list | length > 0

- name: Restart PostgreSQL, and wait until it streams and the cluster manager uses it
  ansible.builtin.include_role:
    name: operation
    apply:
      delegate_to: localhost
      become: false
  vars:
    operation_name: restart
    operation_words: ["{{ inventory_hostname }}"]
    operation_command: "{{ update_command }}"
    operation_timeout: "{{ update_wait_seconds }}"
  when: "'postgresql' in update_node.restarts"
