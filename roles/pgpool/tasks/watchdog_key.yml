---
- name: Read the current watchdog key
  ansible.builtin.slurp:
    src: "{{ __pgpool_restart_file.destination }}"
  register: __pgpool_started_with
  failed_when: false # a node without the file has no old key
  no_log: "{{ pgpool_secure_logging }}"

# The marker stays until Pgpool-II has read the new key, even if this run is interrupted.
- name: Mark that the watchdog key changes
  ansible.builtin.file:
    path: "{{ __pgpool_key_note }}"
    state: touch
    owner: root
    group: root
    mode: "0600"
  when:
    - __pgpool_started_with.content is defined
    - __pgpool_started_with.content | b64decode | regex_search(__pgpool_key_line)
      != __pgpool_restart_file.content | regex_search(__pgpool_key_line)

- name: Check whether all watchdogs must restart together
  ansible.builtin.stat:
    path: "{{ __pgpool_key_note }}"
  register: __pgpool_other_key
