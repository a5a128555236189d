---
- name: Restart a standby
  ansible.builtin.include_tasks: restart_server.yml
  when: not __postgresql_is_primary | bool

# A standby promoted meanwhile would have different parameters, and this server might not start as its standby.
- name: Restart the primary with automatic failover paused
  when: __postgresql_is_primary | bool
  block:
    # Otherwise the shutdown checkpoint does this work while clients cannot write.
    - name: Run a checkpoint
      ansible.builtin.command:
        argv: "{{ __postgresql_psql + ['--command=CHECKPOINT'] }}"
        chdir: /
      become: true
      become_user: "{{ postgresql_os_user }}"
      changed_when: false

    - name: Pause automatic failover
      ansible.builtin.include_role:
        name: operation
        apply: {delegate_to: localhost, become: false}
      vars:
        operation_name: pause
        operation_words: [--owner, site, --reason, site.yml restarts the primary for its new parameters]
        operation_command: "{{ postgresql_command }}"

    - name: Restart the primary
      ansible.builtin.include_tasks: restart_server.yml
  always:
    - name: Resume automatic failover, unless it was paused for another reason
      ansible.builtin.include_tasks: resume.yml
      when: >-
        __postgresql_was_left_paused | bool
        or (postgresql_pauses | length == 0 and not operation_nothing_to_do | default(false))
