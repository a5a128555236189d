---
galaxy_info:
  role_name: uninstall
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Remove pgmahout, and leave a plain PostgreSQL on the primary
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, pgpool, replication]
dependencies: []
