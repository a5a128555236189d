---
galaxy_info:
  role_name: preflight
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Stop before any change if a machine or the network is unfit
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
