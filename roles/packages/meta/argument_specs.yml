---
argument_specs:
  debian_interrupted:
    short_description: Complete an interrupted package installation (Debian, Ubuntu)
    options: {}
  names:
    short_description: Load the names of the packages of this operating system
    options:
      packages_postgresql_version:
        type: str
        required: true
        description: Major version of PostgreSQL.
      packages_pgpool_version:
        type: str
        required: true
        description: Version of Pgpool-II; its first two numbers are the branch.
  look:
    short_description: Check that the packages can be installed, and change nothing
    options:
      packages_postgresql_version:
        type: str
        required: true
        description: Major version of PostgreSQL.
      packages_pgpool_version:
        type: str
        required: true
        description: Version of Pgpool-II; its first two numbers are the branch.
      packages_repository:
        type: str
        default: pgdg
        choices: [pgdg, distribution, none]
        description: Where the packages come from; C(none) when the repositories are configured already.
      packages_stack:
        type: str
        choices: [pgpool, patroni]
        default: pgpool
        description: The cluster manager whose packages are installed.
      packages_further:
        type: list
        elements: str
        default: []
        description: Names of further packages that every node gets.
      packages_needs:
        type: str
        default: ""
        description: >-
          Further dependencies that C(look) checks on Debian and Ubuntu, in the syntax of a package's C(Depends).
      packages_apt_url:
        type: str
        default: https://apt.postgresql.org/pub/repos/apt
        description: PGDG's repository for Debian and Ubuntu, or a mirror of it.
      packages_apt_archive_url:
        type: str
        default: https://apt-archive.postgresql.org/pub/repos/apt
        description: Its archive, which is added if the repository lacks the wanted versions.
      packages_apt_key_url:
        type: str
        default: https://www.postgresql.org/media/keys/ACCC4CF8.asc
        description: Signing key of that apt repository.
  main:
    short_description: Repositories and packages of PostgreSQL and Pgpool-II
    description:
      - Installs the configured branches, keeps the packages from creating a cluster or starting services, and checks
        that the installed versions match the rendered files.
    options:
      packages_postgresql_version:
        type: str
        required: true
        description: Major version of PostgreSQL.
      packages_pgpool_version:
        type: str
        required: true
        description: Version of Pgpool-II; its first two numbers are the branch.
      packages_repository:
        type: str
        default: pgdg
        choices: [pgdg, distribution, none]
        description: Where the packages come from; C(none) when the repositories are configured already.
      packages_stack:
        type: str
        choices: [pgpool, patroni]
        default: pgpool
        description: The cluster manager whose packages are installed.
      packages_further:
        type: list
        elements: str
        default: []
        description: Names of further packages that every node gets.
      packages_installed:
        type: dict
        default: {}
        description: Versions of what is installed, by package name.
      packages_apt_url:
        type: str
        default: https://apt.postgresql.org/pub/repos/apt
        description: PGDG's repository for Debian and Ubuntu, or a mirror of it.
      packages_apt_archive_url:
        type: str
        default: https://apt-archive.postgresql.org/pub/repos/apt
        description: Its archive, which is added if the repository lacks the wanted versions.
      packages_apt_key_url:
        type: str
        default: https://www.postgresql.org/media/keys/ACCC4CF8.asc
        description: Signing key of that apt repository.
      packages_yum_url:
        type: str
        default: https://download.postgresql.org/pub/repos/yum
        description: PGDG's repository for EL, or a mirror of it.
      packages_yum_key_url:
        type: str
        default: "{{ packages_yum_url }}/keys/PGDG-RPM-GPG-KEY-RHEL"
        description: Signing key of PGDG's repository for EL.
      packages_pgpool_yum_url:
        type: str
        default: https://www.pgpool.net/yum/rpms
        description: Pgpool-II's repository for EL, or a mirror of it.
      packages_pgpool_yum_key_url:
        type: str
        default: https://www.pgpool.net/yum/RPM-GPG-KEY-PGPOOL2
        description: Signing key of Pgpool-II's repository for EL.
