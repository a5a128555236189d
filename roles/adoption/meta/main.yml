---
galaxy_info:
  role_name: adoption
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Build a cluster from a PostgreSQL server that is in use
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, pgpool, replication]
dependencies: []
