---
- name: Render the files of the new version
  ansible.builtin.command:
    argv: >-
      {{ [upgrade_command, 'render'] + (['--inventory'] | product(ansible_inventory_sources) | flatten)
      + ['--facts', '-', '--json'] }}
    stdin: "{{ __upgrade_machines | to_json }}"
  register: __upgrade_rendered
  failed_when: false # the next task fails, with the messages, which hold no secret
  changed_when: false
  check_mode: false
  no_log: true # else the controller's journal gets the settings
  run_once: true
  delegate_to: localhost
  become: false

- name: Report what the new version rejects in the inventory
  ansible.builtin.fail:
    msg: "{{ __upgrade_rendered.stderr | default(__upgrade_rendered.msg, true) }}"
  when: __upgrade_rendered.rc | default(1) != 0
  run_once: true

# A registered result is never templated a second time: passwords may hold "{{".
- name: Keep the rendered files in memory
  ansible.builtin.debug:
    msg: "{{ __upgrade_rendered.stdout | from_json }}"
  register: upgrade_result
  no_log: true
  run_once: true
