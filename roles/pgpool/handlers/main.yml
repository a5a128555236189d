---
# The restart itself is a task of the role. Handlers run on all hosts at once, whatever they include, and two Pgpool-II
# that restart together lose the quorum.
- name: Ask for a restart of Pgpool-II
  ansible.builtin.set_fact:
    pgpool_restart_wanted: "{{ __pgpool_was_running | bool }}"
  listen: restart_pgpool

# Skipped if a restart follows: with the old key, Pgpool-II could not decrypt passwords encrypted with a new one.
- name: Reload Pgpool-II
  ansible.builtin.systemd:
    name: "{{ __pgpool_unit }}"
    state: reloaded
  when:
    - __pgpool_was_running | bool
    - not pgpool_restart_wanted | default(false)
  listen: reload_pgpool
