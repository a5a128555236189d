---
galaxy_info:
  role_name: backup_host
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Store a cluster's backups on a host that is not a node
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, pgbackrest, backup]
dependencies: []
