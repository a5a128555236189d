---
# Debian and Ubuntu. Except for Pgpool-II's library, the names are the same since Debian 11 and Ubuntu 22.04.
__packages_postgresql:
  - "postgresql-{{ packages_postgresql_version }}"
  - "postgresql-client-{{ packages_postgresql_version }}"
# The library by the branch of Pgpool-II; "pgmahout preflight" looks for the same.
__packages_libraries:
  "4.1": libpgpool0
  "4.2": libpgpool2
  "4.3": libpgpool2
  "4.4": libpgpool2
  "4.5": libpgpool2
  "4.6": libpgpool2
  "4.7": libpgpoolpcp3
# The library is listed explicitly: pgpool2 needs exactly its own version, and apt would pick the newest.
__packages_pgpool:
  - pgpool2
  - "{{ __packages_libraries[__packages_branch] | default('libpgpoolpcp3') }}"
  - "{{ __packages_extensions }}"
__packages_extensions: "postgresql-{{ packages_postgresql_version }}-pgpool2"
# For each PostgreSQL, Debian has only the extensions of that release's Pgpool-II.
__packages_of_any_branch: "{{ [__packages_extensions] if packages_repository != 'pgdg' else [] }}"
__packages_tools:
  - iproute2
  - iputils-arping
  - iputils-ping
  - nftables
  - openssh-client
  - python3-psycopg2
  - sudo
# Their services have the packages' names, without "-server".
__packages_replaced:
  - etcd-server
  - patroni
  - haproxy
  - pgbouncer
  - prometheus
  - prometheus-alertmanager
  - prometheus-node-exporter
  - prometheus-postgres-exporter
__packages_managers:
  pgpool:
    names: "{{ __packages_pgpool }}"
    specs: >-
      {{ __packages_of_any_branch + (__packages_pgpool | reject('in', __packages_of_any_branch)
      | map('regex_replace', '$', '=' ~ __packages_branch ~ '.*') | list) }}
  patroni:
    names: [patroni, python3-etcd, etcd-server, etcd-client]
    # Patroni 3 has no quorum commit, and up to 3.0.2 a leader that wakes up takes the key back from its successor.
    specs: [patroni=4.*, python3-etcd, etcd-server, etcd-client]
    needs: etcd-server (>= 3.4)
    advice: " Debian 12 has Patroni 4 from pgdg only, and the etcd of Ubuntu 22.04 is too old."
__packages_specs: "{{ __packages_postgresql + __packages_tools + packages_further + __packages_manager.specs }}"
__packages_needs: "{{ [packages_needs, __packages_manager.needs | default('')] | select | join(', ') }}"
__packages_suite: "{{ ansible_facts['distribution_release'] }}-pgdg"
__packages_key_file: /etc/apt/keyrings/pgmahout-pgdg.asc
# try_installation prints these.
__packages_sources: "{{ __packages_trial.stdout_lines | select('match', 'source ') | map('split') | list }}"
__packages_source_files: >-
  {{ __packages_trial.stdout_lines | select('match', 'file ') | map('split') | map('last') | list }}
__packages_advice: >-
  Wanted: {{ __packages_specs | join(' ') }} (pgmahout_repository is {{ packages_repository }}). List the versions with
  "apt-cache policy pgpool2 {{ __packages_postgresql_package }}" on the node; then set pgmahout_pgpool_version,
  pgmahout_postgresql_version, pgmahout_packages or pgmahout_repository to match, or check the node's access to its
  repositories.{{ __packages_manager.advice | default('') }}
__packages_pgpool_package: pgpool2
__packages_postgresql_package: "postgresql-{{ packages_postgresql_version }}"
