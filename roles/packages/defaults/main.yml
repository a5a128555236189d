---
packages_repository: pgdg
packages_stack: pgpool
packages_further: []
packages_installed: {}
packages_needs: ""
packages_apt_url: https://apt.postgresql.org/pub/repos/apt
packages_apt_archive_url: https://apt-archive.postgresql.org/pub/repos/apt
packages_apt_key_url: https://www.postgresql.org/media/keys/ACCC4CF8.asc
packages_yum_url: https://download.postgresql.org/pub/repos/yum
packages_yum_key_url: "{{ packages_yum_url }}/keys/PGDG-RPM-GPG-KEY-RHEL"
packages_pgpool_yum_url: https://www.pgpool.net/yum/rpms
packages_pgpool_yum_key_url: https://www.pgpool.net/yum/RPM-GPG-KEY-PGPOOL2
