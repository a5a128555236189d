---
# The files of this role name one cluster's nodes. Those of a second cluster would lock the first out.
- name: Read which nodes this host knows
  ansible.builtin.slurp:
    src: "{{ backup_host_wanted.etc }}/known_hosts"
  register: __backup_host_knows
  failed_when: false

- name: Watch whether other nodes still write into the repository
  ansible.builtin.command:
    argv: [sh, -s, --, "{{ backup_host_wanted.directory }}"]
    stdin: "{{ lookup('ansible.builtin.file', 'still_writes') }}"
  register: __backup_host_in_use
  changed_when: false
  failed_when: __backup_host_in_use.rc not in [0, 1]
  check_mode: false
  when:
    - __backup_host_knows.content is defined
    - >-
      __backup_host_knows.content | b64decode | regex_findall('[0-9A-Za-z.:]+')
      | intersect(backup_host_cluster.nodes | map(attribute='address') | list) | length == 0

- name: Check that no other cluster uses the repository
  ansible.builtin.assert:
    that: __backup_host_in_use.rc | default(1) != 0
    fail_msg: >-
      {{ inventory_hostname }} was not changed: another cluster is running elsewhere, and writes into {{
      backup_host_wanted.directory }}. Give this cluster a name of its own; pgmahout copy then fills it from the other's
      backups.
    quiet: true
