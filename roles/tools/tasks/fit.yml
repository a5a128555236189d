---
- name: Compare the package with this node
  ansible.builtin.command:
    argv: [sh, -s, --, "{{ __tools_fields[0] }}", "{{ __tools_fields[1] | default('') }}"]
    stdin: "{{ lookup('ansible.builtin.file', 'check_fit') }}"
  register: __tools_misfit
  changed_when: false
  check_mode: false

- name: Check that the package can run on this node
  ansible.builtin.assert:
    that:
      - __tools_misfit.stdout | length == 0
    fail_msg: >-
      {{ __tools_file }} cannot run on {{ inventory_hostname }}, and was not installed: {{ __tools_misfit.stdout_lines
      | join('; ') }}. Build the package on a machine like the oldest node, and name it with pgmahout_package.
    quiet: true
