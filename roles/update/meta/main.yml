---
galaxy_info:
  role_name: update
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Update the packages on one node of a running cluster and restart what needs it
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, pgpool, replication]
dependencies: []
