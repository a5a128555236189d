---
- name: Check that there is a package for the nodes
  ansible.builtin.assert:
    that:
      - __tools_file is file
    fail_msg: >-
      No .{{ __tools_extension }} package of pgmahout for the nodes ({{ __tools_file | default('looked in ' ~
      __tools_build ~ ' and ' ~ __tools_carried, true) }}). Install the package "pgmahout" on this machine, which
      carries it; or build it with ./package; or name one with pgmahout_package. Only a checkout makes an .rpm: install
      rpm, then ./package && (cd build/release && cpack -G RPM).
    quiet: true
  delegate_to: localhost
  become: false
  run_once: true

# For each node, because one of another architecture has a package of its own.
- name: Read the package's checksum
  ansible.builtin.stat:
    path: "{{ __tools_file }}"
    checksum_algorithm: sha256
    get_mime: false
    get_attributes: false
  register: __tools_stat
  delegate_to: localhost
  become: false
