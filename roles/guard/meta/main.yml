---
galaxy_info:
  role_name: guard
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Start pgmahout's services and wait for synchronous replication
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
