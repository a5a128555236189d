---
- name: Check that pgmahout is on the controller
  ansible.builtin.assert:
    that:
      - __operation_binary is file
    fail_msg: >-
      The pgmahout binary is not found. Build it as README.md says, or set operation_command to its path.
    quiet: true

# In check mode this is a dry run.
- name: Run the command
  block:
    - name: Run pgmahout
      ansible.builtin.command:
        argv: >-
          {{ [__operation_binary, operation_name] + operation_words + __operation_inventories + ['--json']
          + (__operation_switchover_words if operation_name in __operation_changing_primary else [])
          + (['--facts', '-'] if __operation_settings | length > 0 else [])
          + (['--dry-run'] if ansible_check_mode or operation_only_look else ['--yes']) }}
        stdin: "{{ __operation_settings | to_json if __operation_settings | length > 0 else omit }}"
      register: __operation_run
      check_mode: false
      changed_when: >-
        __operation_run.rc == 0 and (__operation_run.stdout | from_json).nothing_to_do is none
        and (ansible_check_mode or not operation_only_look)
      until: >-
        __operation_run.rc | default(1) == 0 or __operation_run.attempts | default(0) > operation_retries | int
        or operation_retries | int == 0
      retries: "{{ operation_retries | int + 1 }}"
      delay: 1
      failed_when: false # the next task fails and shows the output
      no_log: true # the settings hold secrets
      timeout: "{{ operation_timeout | int * __operation_slowness | int }}"
  rescue:
    - name: Report why the command failed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('The command could not be run.') }}"

- name: Record whether there was nothing to do
  ansible.builtin.set_fact:
    operation_nothing_to_do: "{{ __operation_run.rc == 0 and __operation_answer.nothing_to_do is not none }}"
    operation_answer: "{{ __operation_answer if operation_only_look else {} }}"

- name: Report the result
  ansible.builtin.assert:
    that:
      - __operation_run.rc == 0
    success_msg: "{{ __operation_run.stdout_lines }}"
    fail_msg: "{{ __operation_complaint }}"
