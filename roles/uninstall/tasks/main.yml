---
- name: Check that this can be done
  ansible.builtin.assert:
    that:
      - ansible_facts['os_family'] == 'Debian'
      - uninstall_destroys | bool or uninstall_primary in groups['postgres']
    fail_msg: >-
      Nothing was changed: {{ 'this playbook is for Debian and Ubuntu' if ansible_facts['os_family'] != 'Debian' else
      'an earlier run has begun to destroy the data. Finish it with -e destroy=' ~ __uninstall_cluster.name }}.
    quiet: true

- name: Render the plain server's files
  ansible.builtin.command:
    argv: >-
      {{ [uninstall_command, 'render'] + (['--inventory'] | product(ansible_inventory_sources) | flatten)
      + ['--facts', '-', '--json', '--target', 'plain'] }}
    stdin: "{{ uninstall_facts | to_json }}"
  register: __uninstall_plain
  changed_when: false
  check_mode: false
  no_log: true # the settings hold secrets
  run_once: true
  delegate_to: localhost
  become: false

# A registered result is never templated a second time: parameters may hold "{{".
- name: Keep the rendered files in memory
  ansible.builtin.debug:
    msg: "{{ (__uninstall_plain.stdout | from_json).hosts[inventory_hostname].files }}"
  register: __uninstall_files
  no_log: true
  when: __uninstall_stays | bool

- name: Show what would be removed
  ansible.builtin.debug:
    msg: >-
      Would remove pgmahout, and {{ 'DELETE the data' if uninstall_destroys | bool else
      'restart PostgreSQL as a plain server' if __uninstall_stays | bool else 'stop PostgreSQL for good' }}.
  changed_when: true
  when: ansible_check_mode

# Each step ends on all nodes before the next begins. So nothing is left that could promote a standby.
- name: Remove pgmahout
  when: not ansible_check_mode
  block:
    - name: Note which server stays
      ansible.builtin.command:
        argv: "{{ __uninstall_step + ['begin'] }}"
      environment: "{{ __uninstall_environment }}"
      changed_when: true

    - name: Stop pgmahout's services
      ansible.builtin.command:
        argv: "{{ __uninstall_step + ['stop_services'] }}"
      environment: "{{ __uninstall_environment }}"
      changed_when: true

    - name: Stop Pgpool-II, and the standbys
      ansible.builtin.command:
        argv: "{{ __uninstall_step + ['stop_standby'] }}"
      environment: "{{ __uninstall_environment }}"
      changed_when: true

    - name: Stop the primary
      ansible.builtin.command:
        argv: "{{ __uninstall_step + ['stop_primary'] }}"
      environment: "{{ __uninstall_environment }}"
      changed_when: true

    - name: Write the plain server's configuration
      ansible.builtin.include_role:
        name: rendered_files
      vars:
        rendered_files_stage: postgresql
        rendered_files_manifest: "{{ __uninstall_files.msg }}"
      when: __uninstall_stays | bool

    - name: Start the plain server, and drop the cluster's roles and slots
      ansible.builtin.command:
        argv: "{{ __uninstall_step + ['make_plain'] }}"
      environment: "{{ __uninstall_environment }}"
      changed_when: true
      when: __uninstall_stays | bool

    - name: Remove pgmahout's files and its package
      ansible.builtin.command:
        argv: "{{ __uninstall_step + ['remove'] }}"
      environment: "{{ __uninstall_environment }}"
      register: __uninstall_removed
      changed_when: true

    - name: Remove the note
      ansible.builtin.command:
        argv: "{{ __uninstall_step + ['finish'] }}"
      environment: "{{ __uninstall_environment }}"
      changed_when: true

    - name: Show what is left
      ansible.builtin.debug:
        msg: "{{ __uninstall_removed.stdout_lines }}"
