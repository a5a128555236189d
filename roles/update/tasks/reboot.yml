---
- name: Make this node a standby
  ansible.builtin.include_tasks: hand_over.yml
  when: update_layout.postgresql_service | length > 0

- name: Let the clients leave
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - "{{ lookup('ansible.builtin.file', 'drain') }}"
      - drain
      - "{{ update_layout.libexec }}/guard"
      - "{{ update_cluster.vip }}"
      - "{{ update_cluster.pooler.port | default('') }}"
      - "{{ update_layout.pooler_service }}"
    chdir: /
  changed_when: true
  when: update_cluster.proxy is defined

# Ansible skips "always" for a host that it has given up. The wait below stops the run if this one stays away.
- name: Reboot the host, and leave no pause behind
  ignore_unreachable: true
  block:
    - name: Stop the primary, so that no standby takes its place
      ansible.builtin.import_tasks: stop_primary.yml
      when: __update_stays_primary | bool

    - name: Reboot the host
      ansible.builtin.reboot:
        msg: Rebooted by pgmahout
        reboot_timeout: "{{ update_reboot_seconds }}"
        search_paths: [/usr/sbin, /sbin, /usr/bin]

    - name: Start the primary again
      ansible.builtin.import_tasks: start_primary.yml
      when: __update_stays_primary | bool
  always:
    - name: Resume automatic failover
      ansible.builtin.include_role:
        name: operation
        apply:
          delegate_to: localhost
          become: false
      vars:
        operation_name: resume
        operation_words: []
        operation_command: "{{ update_command }}"
      when: __update_stays_primary | bool

- name: Wait until the cluster could spare a node again
  ansible.builtin.include_role:
    name: operation
    apply:
      delegate_to: localhost
      become: false
  vars:
    operation_name: reboot
    operation_only_look: true
    operation_words: ["{{ inventory_hostname }}", --playbook, "{{ role_path | dirname | dirname }}/site.yml"]
    operation_retries: "{{ update_reboot_seconds | int // 2 }}"
    operation_command: "{{ update_command }}"

- name: Wait for the proxies
  ansible.builtin.include_tasks: route.yml
  when: update_cluster.proxy is defined
