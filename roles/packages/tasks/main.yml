---
- name: Load the package names
  ansible.builtin.include_tasks: names.yml

- name: Set up the repositories and install
  ansible.builtin.include_tasks: "{{ __packages_family }}.yml"
  when: __packages_needed | bool

- name: Check that the installed versions are the configured ones
  ansible.builtin.assert:
    that:
      - not __packages_wrong_postgresql | bool
      - not __packages_wrong_pgpool | bool
    fail_msg: >-
      Installed are PostgreSQL {{ __packages_version_of_postgresql | default('(none)', true) }} and Pgpool-II
      {{ __packages_version_of_pgpool | default('(none)', true) }}; the inventory wants PostgreSQL
      {{ packages_postgresql_version }} and Pgpool-II {{ __packages_branch }}, and the files are rendered for these. Set
      pgmahout_postgresql_version and pgmahout_pgpool_version to what is installed, or choose another
      pgmahout_repository.
    quiet: true
  when: not (ansible_check_mode and __packages_needed | bool)
