---
galaxy_info:
  role_name: system
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Prepare the operating system for a PostgreSQL server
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
