---
# A hardened sudo asks for a terminal, which no service has. sudo-rs never does, and rejects a file with this line.
- name: Ask whether sudo knows the setting requiretty
  ansible.builtin.command:
    argv: [sh, -c, 'PATH=$PATH:/usr/sbin visudo -cqf -']
    stdin: "{{ __tools_no_terminal }}"
  register: __tools_visudo
  changed_when: false
  failed_when: false
  check_mode: false

- name: Let the servers' user run sudo without a terminal
  ansible.builtin.copy:
    dest: /etc/sudoers.d/pgmahout-terminal
    content: |
      # Written by pgmahout.
      {{ __tools_no_terminal if __tools_visudo.rc == 0 else '# This sudo never asks for a terminal.' }}
    owner: root
    group: root
    mode: "0440"
