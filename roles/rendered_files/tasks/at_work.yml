---
# pgmahout-heal leaves the node alone for two minutes, or until the run removes this file.
- name: Keep the automatic repairs away
  ansible.builtin.command:
    argv: [install, --mode=0644, /proc/uptime, /run/pgmahout-run]
  changed_when: false
