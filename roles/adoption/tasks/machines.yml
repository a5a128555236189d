---
- name: Check the C library and the shared libraries
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-c', lookup('ansible.builtin.file', 'look_at_machine'), 'look_at_machine',
      adoption_layout.postgresql_bin | dirname ~ '/lib'] + __adoption_libraries }}
  register: __adoption_machine
  changed_when: false

# The order of text indexes depends on the C library that the server runs with.
- name: Check that collations match and the shared libraries exist
  ansible.builtin.assert:
    that:
      - not __adoption_answer.sorted or __adoption_here[0] == __adoption_there[0]
      - __adoption_lacking | length == 0
    fail_msg: >-
      The server on {{ adoption_host }} was not touched. {% if __adoption_lacking | length > 0 -%}
      {{ inventory_hostname }} lacks {{ __adoption_lacking | join(', ') }}, which {{ adoption_host }} loads. Add its
      package to pgmahout_packages (dpkg -S on the adopted server names it), or copy the file; then run
      again.{% else -%}
      {{ adoption_host }} sorts text with {{ __adoption_there[0] }} and {{ inventory_hostname }} with
      {{ __adoption_here[0] }}, so after a failover indexes would miss rows. Install the same operating system
      release on both hosts.{% endif %}
    quiet: true
  vars:
    __adoption_here: "{{ __adoption_machine.stdout_lines }}"
    __adoption_there: "{{ hostvars[adoption_host].__adoption_machine.stdout_lines }}"
    # A function whose library is missing on the adopted server cannot be called there either, so it is ignored.
    __adoption_lacking: >-
      {{ __adoption_here[1:] | difference(__adoption_there[1:] | difference(__adoption_answer.libraries)) }}

- name: Create the locales of the server's databases
  ansible.builtin.include_role:
    name: postgresql
    tasks_from: make_locales
  vars:
    postgresql_locales: "{{ __adoption_answer.locales }}"
  when:
    - not __adoption_is_here | bool
    - __adoption_answer.locales | length > 0

# Parent directories keep their owner.
- name: Create the tablespace directories
  pgmahout_place:
    path: "{{ item }}"
    owner: "{{ adoption_os_user }}"
    group: "{{ adoption_os_user }}"
    mode: "0700"
  loop: "{{ __adoption_answer.tablespaces }}"
  when: not __adoption_is_here | bool
