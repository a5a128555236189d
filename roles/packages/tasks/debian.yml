---
- name: Complete an interrupted package installation
  ansible.builtin.include_tasks: debian_interrupted.yml

- name: Set up PGDG's repository
  ansible.builtin.include_tasks: debian_pgdg.yml
  when: packages_repository == 'pgdg'

# This must precede postgresql-common: otherwise the packages create and start a cluster "main" in our configuration
# directory.
- name: Create the directory of postgresql-common's settings
  ansible.builtin.file:
    path: /etc/postgresql-common/createcluster.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Keep the packages from creating their own cluster
  ansible.builtin.copy:
    dest: /etc/postgresql-common/createcluster.d/pgmahout.conf
    content: |
      # Written by pgmahout: the cluster is made by initdb in its own data directory.
      create_main_cluster = false
      start_conf = auto
    owner: root
    group: root
    mode: "0644"

# The apt module cannot look into its cache without python3-apt, which it installs by itself, but not in check mode.
- name: Show what would be installed
  ansible.builtin.debug:
    msg: "Would install: {{ __packages_specs | join(' ') }}"
  changed_when: true
  when: ansible_check_mode

- name: Install PostgreSQL and Pgpool-II
  when: not ansible_check_mode
  block:
    # policy-rc.d 101: neither PostgreSQL nor Pgpool-II may run with the packages' configuration.
    - name: Install the packages
      ansible.builtin.apt:
        name: "{{ __packages_specs }}"
        state: present
        # Always: an image's package lists may be older than they look, and this task runs only if a package is missing.
        update_cache: true
        install_recommends: false
        policy_rc_d: 101
        lock_timeout: 300
      register: packages_installation

    # At the next boot they would start with the packages' configuration, and take the ports of our own services.
    # The module systemd would reload the daemon for each.
    - name: Disable the packages' services that pgmahout's units replace # noqa: command-instead-of-module
      ansible.builtin.command:
        argv: "{{ ['systemctl', 'disable'] + __packages_units | list }}"
      changed_when: true
      when: __packages_units | length > 0
      vars:
        __packages_units: >-
          {{ __packages_missing | intersect(__packages_replaced) | map('regex_replace', '-server$', '') | list }}

    - name: Read the versions that are installed now
      ansible.builtin.package_facts:
        manager: apt
  rescue:
    - name: Report the failed installation
      ansible.builtin.fail:
        msg: >-
          {{ ansible_failed_result.msg | default('The packages could not be installed.') }} {{ __packages_advice }}
