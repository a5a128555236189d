---
- name: Find the passwords that differ from the server's
  pgmahout_passwords:
    users: "{{ __passwords_known_users }}"
    psql: "{{ __passwords_psql }}"
  become: true
  become_user: "{{ passwords_os_user }}"
  register: __passwords_wanted
  check_mode: true
  changed_when: false
  no_log: "{{ passwords_secure_logging }}"
  when: inventory_hostname == passwords_primary

- name: Show which passwords would change
  ansible.builtin.debug:
    msg: "Would change the passwords of {{ __passwords_changing | join(', ') }}, on all nodes at one moment"
  changed_when: true
  when:
    - ansible_check_mode
    - __passwords_changing | length > 0

- name: Change the passwords on all nodes at once
  ansible.builtin.include_tasks: change.yml
  when:
    - not ansible_check_mode
    - __passwords_changing | length > 0
