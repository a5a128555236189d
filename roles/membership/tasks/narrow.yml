---
# It would name the tagged standby again. It starts with the new description.
- name: Stop the primary's repair service
  ansible.builtin.systemd:
    name: "{{ membership_layout.heal_service }}.service"
    state: stopped

- name: Name the remaining standbys in synchronous_standby_names
  ansible.builtin.command:
    argv: "{{ __membership_psql + ['--set=ON_ERROR_STOP=1', '--set=names=' ~ membership_synchronous_names] }}"
    stdin: |
      ALTER SYSTEM SET synchronous_standby_names = :'names';
      SELECT pg_reload_conf(), pg_sleep(1);
    chdir: /
  become: true
  become_user: "{{ membership_os_user }}"
  changed_when: true

- name: Wait until they have all that was acknowledged
  ansible.builtin.import_tasks: flushed.yml

- name: Check that they have caught up
  ansible.builtin.assert:
    that:
      - __membership_behind | length == 0
    fail_msg: >-
      {{ __membership_behind | join(', ') }} did not receive within {{ membership_wait_seconds }} s what
      {{ membership_primary }} had written, which a newly tagged standby may have confirmed alone. The tags do not apply
      yet. Run systemctl start {{ membership_layout.heal_service }} there, and this again when all stream.
    quiet: true
