---
# Every server restarts in its turn.
- name: Leave the running server alone
  ansible.builtin.meta: noop
  listen: reload_postgresql
