---
- name: Block site.yml until the conversion has finished
  ansible.builtin.copy:
    dest: /etc/pgmahout/converting
    content: "playbooks/convert.yml has not ended yet.\n"
    owner: root
    group: root
    mode: "0644"

- name: Pause Pgpool-II's automatic failover
  ansible.builtin.command:
    argv: [pgmahout, pause, --yes, --reason, the stack changes]
  changed_when: true
  when: __conversion_is_primary | bool and __conversion_from == 'pgpool'
