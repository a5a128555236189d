---
galaxy_info:
  role_name: cluster_state
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Probe every node and find the primary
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
