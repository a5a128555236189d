---
- name: Copy HAProxy's configuration
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: proxy
    rendered_files_known: "{{ haproxy_files_known }}"
    rendered_files_manifest: "{{ haproxy_manifest }}"
    rendered_files_read: "{{ {'reload_proxy': __haproxy_state.loaded} if __haproxy_state.loaded is defined else {} }}"

- name: Apply the changed configuration
  ansible.builtin.meta: flush_handlers

# If HAProxy rejects a configuration, it keeps serving with the old one and reports that only in its log.
- name: Read the result of the reload from HAProxy's log
  ansible.builtin.command:
    argv: [journalctl, "--unit={{ __haproxy_unit }}", --lines=200, --output=cat, --quiet, --no-pager]
  register: __haproxy_log
  changed_when: false
  failed_when: false # no log entry counts as accepted
  until: __haproxy_said is search(__haproxy_loaded ~ '|ALERT')
  retries: 10
  delay: 1
  when:
    - (haproxy_reloaded | default({})).state is defined
    - not ansible_check_mode

- name: Restore the old configuration if HAProxy rejected the new one
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: put_back
  vars:
    rendered_files_stage: proxy
    rendered_files_manifest: "{{ haproxy_manifest }}"
    rendered_files_unit: "{{ __haproxy_unit }}"
    rendered_files_state: reloaded
    rendered_files_problem: "{{ __haproxy_said | regex_findall('(?m)ALERT.*$') | join(' ') }}"
    rendered_files_since: "{{ __haproxy_state.loaded | default(0) }}"
  when: __haproxy_refused | bool

- name: Check that HAProxy accepted its new configuration
  ansible.builtin.assert:
    that:
      - not __haproxy_refused | bool
    fail_msg: "{{ rendered_files_refused | default('') }}"
    quiet: true

- name: Start HAProxy, now and at every boot
  ansible.builtin.systemd:
    name: "{{ __haproxy_unit }}"
    state: started
    enabled: true
    daemon_reload: true
  when: not __haproxy_runs | bool or __haproxy_state.file | default('') != 'enabled'
