---
galaxy_info:
  role_name: pgbouncer
  namespace: pgmahout
  author: the pgmahout maintainers
  description: PgBouncer on every node, which pools transactions and holds clients back during planned changes
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
    - name: EL
      versions: ["8", "9"]
  galaxy_tags: [postgresql, pgpool, replication]
dependencies: []
