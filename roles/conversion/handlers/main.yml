---
# No reload is needed: the conversion restarts every server.
- name: Leave the running server alone
  ansible.builtin.meta: noop
  listen: reload_postgresql
