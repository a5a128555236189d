---
galaxy_info:
  role_name: tools
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Install the pgmahout package and the files that all other roles need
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
