---
# New sessions load libraries, which must fit the server. So a primary switches over first, unless that loses rows.
- name: Make this node a standby
  ansible.builtin.import_tasks: hand_over.yml
  when: "'postgresql' in update_node.restarts"

- name: Keep the automatic repairs away
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: at_work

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
  when:
    - __update_packages | length > 0
    - not update_system | bool

# By their names they would be marked as wanted, and old kernels would stay for ever.
- name: Install all newer packages
  ansible.builtin.apt:
    upgrade: safe
    force_apt_get: true
    update_cache: true
    install_recommends: false
    fail_on_autoremove: true
    policy_rc_d: 101
    lock_timeout: 300
  environment:
    NEEDRESTART_SUSPEND: "1"
  when:
    - __update_packages | length > 0
    - update_system | bool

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

- name: Wait for the proxies
  ansible.builtin.import_tasks: route.yml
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

- name: Let the automatic repairs in again
  ansible.builtin.file:
    path: /run/pgmahout-run
    state: absent
  changed_when: false

- name: Reboot if that is needed now
  when: update_system | bool
  block:
    # No service was restarted by its package. The file keeps that known if this run is interrupted.
    - name: Look for a reason to reboot
      ansible.builtin.shell:
        cmd: |
          ! grep -qs ' r-xp .* /\(usr\|lib\).* (deleted)$' /proc/[0-9]*/maps || touch /run/reboot-required
          runuser -u {{ update_os_user | quote }} -- {{ update_layout.libexec | quote }}/guard reboot-reason
        chdir: /
      register: __update_reason
      changed_when: false

    - name: Reboot the node
      ansible.builtin.include_tasks: reboot.yml
      when: __update_reason.stdout | length > 0
