---
- name: Note that the place of the backups has to be proven
  ansible.builtin.set_fact:
    backup_has_news: true
  listen: prepare_backups
