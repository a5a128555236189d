---
- name: Look at the machine
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-c', lookup('ansible.builtin.file', 'look_at_machine'), 'look_at_machine',
      adoption_layout.postgresql_bin | dirname ~ '/lib'] + __adoption_libraries }}
  register: __adoption_machine
  changed_when: false

# Indexes of text are sorted as the library says that the server runs with.
- name: Check that text is sorted alike, and that the libraries are there
  ansible.builtin.assert:
    that:
      - not __adoption_answer.sorted or __adoption_here[0] == __adoption_there[0]
      - __adoption_lacking | length == 0
    fail_msg: >-
      The server on {{ adoption_host }} was not touched. {% if __adoption_lacking | length > 0 -%}
      {{ inventory_hostname }} lacks {{ __adoption_lacking | join(', ') }}, which {{ adoption_host }} loads. Add its
      package (there: dpkg -S) to pgmahout_packages, or copy the file; then run again.{% else -%}
      {{ adoption_host }} sorts text by {{ __adoption_there[0] }} and {{ inventory_hostname }} by
      {{ __adoption_here[0] }}, so after a failover indexes would miss rows. Install the same release of the system
      here.{% endif %}
    quiet: true
  vars:
    __adoption_here: "{{ __adoption_machine.stdout_lines }}"
    __adoption_there: "{{ hostvars[adoption_host].__adoption_machine.stdout_lines }}"
    # A function whose library is gone on the server itself cannot be called there either.
    __adoption_lacking: >-
      {{ __adoption_here[1:] | difference(__adoption_there[1:] | difference(__adoption_answer.libraries)) }}

- name: Make the locales of its databases
  ansible.builtin.include_role:
    name: postgresql
    tasks_from: make_locales
  vars:
    postgresql_locales: "{{ __adoption_answer.locales }}"
  when:
    - not __adoption_is_here | bool
    - __adoption_answer.locales | length > 0

# Its parents stay root's, or whose they are.
- name: Make the places of its tablespaces
  pgmahout_place:
    path: "{{ item }}"
    owner: "{{ adoption_os_user }}"
    group: "{{ adoption_os_user }}"
    mode: "0700"
  loop: "{{ __adoption_answer.tablespaces }}"
  when: not __adoption_is_here | bool
