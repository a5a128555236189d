---
# AlmaLinux, Rocky Linux, RHEL and CentOS Stream 8 and 9: PostgreSQL of PGDG, Pgpool-II of pgpool.net.
__packages_postgresql:
  - "postgresql{{ packages_postgresql_version }}-server"
  - "postgresql{{ packages_postgresql_version }}-contrib"
  - "postgresql{{ packages_postgresql_version }}"
__packages_pgpool:
  - "pgpool-II-pg{{ packages_postgresql_version }}"
  - "pgpool-II-pg{{ packages_postgresql_version }}-extensions"
__packages_managers:
  pgpool:
    names: "{{ __packages_pgpool }}"
__packages_tools:
  - glibc-langpack-en
  - iproute
  - iputils
  - nftables
  - openssh-clients
  - policycoreutils-python-utils
  - python3-psycopg2
  - sudo
__packages_specs: >-
  {{ __packages_postgresql + __packages_tools + packages_further + (__packages_pgpool | map('regex_replace', '$', '-' ~
  __packages_branch ~ '.*')) }}
# Pgpool-II needs libmemcached from the repository for builders, which is off by default.
__packages_builders_repository: >-
  {{ {'RedHat': 'codeready-builder-for-rhel-*-' ~ ansible_facts['architecture'] | default('') ~ '-rpms',
  'OracleLinux': 'ol*_codeready_builder'}[ansible_facts['distribution']]
  | default('powertools' if ansible_facts['distribution_major_version'] == '8' else 'crb') }}
# PGDG signs for aarch64 with another key.
__packages_yum_key_url: >-
  {{ packages_yum_key_url | regex_replace('-KEY-RHEL$', '-KEY-AARCH64-RHEL')
  if ansible_facts['architecture'] | default('') == 'aarch64' else packages_yum_key_url }}
__packages_pgpool_package: "pgpool-II-pg{{ packages_postgresql_version }}"
__packages_postgresql_package: "postgresql{{ packages_postgresql_version }}-server"
