---
galaxy_info:
  role_name: verify
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Check the cluster with pgmahout verify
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
