---
# It may hold a token, so no diff shows it.
- name: Copy the hook that moves the clients' address
  ansible.builtin.copy:
    src: "{{ [inventory_dir, guard_cluster.entrance.hook] | path_join }}"
    dest: "{{ guard_layout.etc }}/entry_hook"
    owner: root
    group: "{{ guard_os_user }}"
    mode: "0750"
  diff: false
  when:
    - guard_cluster.entrance.hook | default('') | length > 0
    - guard_ready

- name: Remove a hook that the inventory no longer names
  ansible.builtin.file:
    path: "{{ guard_layout.etc }}/entry_hook"
    state: absent
  when: guard_cluster.entrance.hook | default('') | length == 0

# In check mode the units may be missing still.
- name: Show what would be started
  ansible.builtin.debug:
    msg: "Would start {{ __guard_missing | join(' and ') }}, now and at every boot."
  changed_when: true
  when:
    - ansible_check_mode
    - guard_ready
    - __guard_missing | length > 0

- name: Start the pgmahout services, now and at every boot
  ansible.builtin.systemd:
    name: "{{ item }}.service"
    state: started
    enabled: true
  loop: "{{ __guard_missing }}"
  when: not ansible_check_mode

- name: Wait until synchronous_standby_names matches the inventory
  ansible.builtin.command:
    argv: "{{ __guard_show_names }}"
    chdir: /
  become: true
  become_user: "{{ guard_os_user }}"
  register: __guard_names
  changed_when: false
  failed_when: false # the next task fails with a helpful message
  until: __guard_names_are_set | bool
  retries: "{{ guard_wait_seconds }}"
  delay: 1
  when:
    - not ansible_check_mode
    - inventory_hostname == guard_primary

- name: Check that synchronous_standby_names is set
  ansible.builtin.assert:
    that:
      - __guard_names_are_set | bool
    fail_msg: >-
      After {{ guard_wait_seconds }} s synchronous_standby_names on the primary {{ guard_primary }} is
      "{{ __guard_names.stdout | default('') }}", not "{{ guard_synchronous_names }}".
      {{ guard_layout.heal_service }} sets it once enough standbys stream: see its journal there
      (journalctl -u {{ guard_layout.heal_service }}), and select application_name, state from pg_stat_replication.
      {{ __guard_names.stderr | default('') }}
    quiet: true
  when:
    - not ansible_check_mode
    - inventory_hostname == guard_primary
