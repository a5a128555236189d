---
# No reload is needed: the conversion restarts every server.
- name: Leave the running server alone
  ansible.builtin.debug:
    msg: Nothing needs to be done.
    verbosity: 1
  listen: reload_postgresql
