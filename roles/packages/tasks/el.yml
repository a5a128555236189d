---
- name: Refuse a repository that has no Pgpool-II
  ansible.builtin.assert:
    that:
      - packages_repository != 'distribution'
    fail_msg: >-
      {{ ansible_facts['distribution'] }} itself has no Pgpool-II: set pgmahout_repository to pgdg, or to none when the
      repositories are configured already.
    quiet: true

# What "dnf module disable postgresql" writes. An enabled stream hides PGDG's packages of the same names.
- name: Disable the distribution's module of PostgreSQL
  ansible.builtin.copy:
    dest: /etc/dnf/modules.d/postgresql.module
    content: |
      [postgresql]
      name=postgresql
      stream=
      profiles=
      state=disabled
    owner: root
    group: root
    mode: "0644"
  when: ansible_facts['distribution_major_version'] is version('10', '<')

- name: Configure PGDG's repositories
  ansible.builtin.yum_repository:
    name: "{{ item.name }}"
    description: "{{ item.description }}"
    baseurl: >-
      {{ packages_yum_url }}/{{ item.path }}/redhat/rhel-{{ ansible_facts['distribution_major_version'] }}-$basearch
    gpgcheck: true
    gpgkey: "{{ __packages_yum_key_url }}"
    # PGDG's pgpool differs from pgpool.net's in names, service and paths.
    exclude: "pgpool*"
    state: present
  loop:
    - name: "pgdg{{ packages_postgresql_version }}"
      description: "PostgreSQL {{ packages_postgresql_version }} (PGDG)"
      path: "{{ packages_postgresql_version }}"
    - name: pgdg-common
      description: PostgreSQL common packages (PGDG)
      path: common
  loop_control:
    label: "{{ item.name }}"
  when: packages_repository == 'pgdg'

- name: Configure the repository of Pgpool-II
  ansible.builtin.yum_repository:
    name: "pgpool{{ __packages_branch | replace('.', '') }}"
    description: "Pgpool-II {{ __packages_branch }} (pgpool.net)"
    baseurl: >-
      {{ packages_pgpool_yum_url }}/{{ __packages_branch }}/redhat/rhel-{{
      ansible_facts['distribution_major_version'] }}-$basearch
    gpgcheck: true
    gpgkey: "{{ packages_pgpool_yum_key_url }}"
    state: present
  when: packages_repository == 'pgdg'

- name: Show what would be installed
  ansible.builtin.debug:
    msg: "Would install: {{ __packages_specs | join(' ') }}"
  changed_when: true
  when: ansible_check_mode

- name: Install PostgreSQL and Pgpool-II
  when: not ansible_check_mode
  block:
    - name: Install the packages
      ansible.builtin.dnf:
        name: "{{ __packages_specs }}"
        state: present
        enablerepo: "{{ [__packages_builders_repository] if packages_repository == 'pgdg' else [] }}"
        install_weak_deps: false
        lock_timeout: 300

    # It lets postgres run any ip command as root. Ours allow only those that the cluster needs.
    - name: Remove the sudo rules of Pgpool-II's package
      ansible.builtin.file:
        path: /etc/sudoers.d/pgpool
        state: absent

    - name: Read the versions that are installed now
      ansible.builtin.package_facts:
        manager: rpm
  rescue:
    - name: Report the failed installation
      ansible.builtin.fail:
        msg: >-
          {{ ansible_failed_result.msg | default('The packages could not be installed.') }} Wanted: {{ __packages_specs
          | join(' ') }} (pgmahout_repository is {{ packages_repository }}). List the available versions with "dnf list
          --showduplicates {{ __packages_pgpool_package }} {{ __packages_postgresql_package }}" on the node; then set
          pgmahout_pgpool_version, pgmahout_postgresql_version or pgmahout_repository to match, or check the node's
          access to its repositories. pgBackRest needs libssh2 from EPEL.
