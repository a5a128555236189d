---
galaxy_info:
  role_name: passwords
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Change the passwords of a running cluster without locking out any login
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
    - name: EL
      versions: [all]
  galaxy_tags: [postgresql, pgpool, replication]
dependencies: []
