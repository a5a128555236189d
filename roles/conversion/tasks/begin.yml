---
- name: Keep site.yml away until the conversion has ended
  ansible.builtin.copy:
    dest: /etc/pgmahout/converting
    content: "playbooks/convert.yml has not ended yet.\n"
    owner: root
    group: root
    mode: "0644"

- name: Pause the failover of Pgpool-II
  ansible.builtin.command:
    argv: [pgmahout, pause, --yes, --reason, the stack changes]
  changed_when: true
  when: __conversion_is_primary | bool and __conversion_from == 'pgpool'
