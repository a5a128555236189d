---
# The nodes' tools and Pgpool-II log in to all servers constantly. With password files older or newer than the server's
# passwords they are rejected, and would treat healthy servers as failed.
- name: Create the staging directories
  ansible.builtin.file:
    path: "{{ passwords_directory }}/{{ item.owner }}{{ item.destination | dirname }}"
    state: directory
    owner: root
    group: root
    mode: "0700"
  loop: "{{ __passwords_files }}"
  loop_control:
    label: "{{ item.destination }}"

- name: Write the new files
  ansible.builtin.copy:
    content: "{{ item.content | string }}"
    dest: "{{ passwords_directory }}/{{ item.owner }}{{ item.destination }}"
    owner: root
    group: root
    mode: "0600"
  loop: "{{ __passwords_files }}"
  loop_control:
    label: "{{ item.destination }}"
  no_log: "{{ passwords_secure_logging }}"

- name: Stage the password lines for Pgpool-II's checks
  ansible.builtin.copy:
    content: "{{ __passwords_checks }}"
    dest: "{{ passwords_directory }}/.checks"
    owner: root
    group: root
    mode: "0600"
  no_log: "{{ passwords_secure_logging }}"

- name: Read a checksum of each server's current passwords
  ansible.builtin.command:
    argv: "{{ __passwords_known }}"
    chdir: /
  become: true
  become_user: "{{ passwords_os_user }}"
  register: __passwords_before
  changed_when: false
  no_log: "{{ passwords_secure_logging }}"

# The job continues if this run is interrupted.
- name: Start a job that switches each node's files once its server has the new passwords
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-c', lookup('ansible.builtin.file', 'take_passwords'), 'take_passwords', __passwords_before.stdout,
      passwords_directory, passwords_layout.pgpool_service, passwords_layout.pgpool_conf ~ '/pgpool.conf',
      passwords_layout.pooler_service | default('')] + __passwords_known }}
    chdir: /
  register: __passwords_taken
  async: 180
  poll: 0
  changed_when: true

- name: Change the passwords
  pgmahout_passwords:
    users: "{{ __passwords_known_users }}"
    psql: "{{ __passwords_psql }}"
  become: true
  become_user: "{{ passwords_os_user }}"
  no_log: "{{ passwords_secure_logging }}"
  when: inventory_hostname == passwords_primary

- name: Wait until every node has switched its files
  ansible.builtin.async_status:
    jid: "{{ __passwords_taken.ansible_job_id }}"
  register: __passwords_done
  changed_when: false
  until: __passwords_done.finished | bool
  retries: 90
  delay: 1
