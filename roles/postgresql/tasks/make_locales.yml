---
# Without the locale a server can neither create the database nor accept connections to it, even as a standby.
- name: Look for the locales
  ansible.builtin.include_tasks: look_for_locales.yml

- name: Install the package locales
  ansible.builtin.apt:
    name: locales
    state: present
    install_recommends: false
    lock_timeout: 300
  when:
    - __postgresql_locales.stdout | length > 0
    - not ansible_check_mode

- name: Show which locales would be created
  ansible.builtin.debug:
    msg: "Would make the locales of databases that this node lacks: {{ __postgresql_locales.stdout }}"
  changed_when: true
  when:
    - __postgresql_locales.stdout | length > 0
    - ansible_check_mode

- name: Create the locales
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-c', lookup('ansible.builtin.file', 'make_locales'), 'make_locales', 'make'] + postgresql_locales }}
  register: __postgresql_locales
  changed_when: true
  failed_when: false # the next task fails, and says what to do
  when:
    - __postgresql_locales.stdout | length > 0
    - not ansible_check_mode

- name: Check that the locales were created
  ansible.builtin.assert:
    that:
      - __postgresql_locales.rc | default(0) == 0
    fail_msg: "{{ __postgresql_no_locale }}"
    quiet: true
