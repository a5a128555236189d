---
- name: Verify that the cluster matches the inventory
  when: not ansible_check_mode or verify_in_check_mode
  run_once: true
  block:
    - name: Run pgmahout verify
      ansible.builtin.command:
        argv: >-
          {{ [verify_command, 'verify'] + (['--inventory'] | product(ansible_inventory_sources) | flatten)
          + ['--facts', '-', '--settle', verify_settle | string] }}
        stdin: "{{ verify_facts | to_json }}"
      register: __verify_result
      changed_when: false
      check_mode: false
      failed_when: false # the next task fails, and shows the whole report
      no_log: true # the settings among the facts hold secrets
      delegate_to: localhost
      become: false
      timeout: "{{ verify_timeout | int * pgmahout_slowness | default(1) | int }}"
  rescue:
    - name: Report why the command failed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('The command could not be run.') }}"

- name: Show the report
  ansible.builtin.assert:
    that:
      - __verify_result.rc == 0
    success_msg: "{{ __verify_result.stdout_lines + __verify_result.stderr_lines }}"
    fail_msg: "{{ (__verify_result.stdout_lines | default([])) + (__verify_result.stderr_lines | default([])) }}"
  run_once: true
  when: not ansible_check_mode or verify_in_check_mode
