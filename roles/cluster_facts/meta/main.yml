---
galaxy_info:
  role_name: cluster_facts
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Gather facts and render every node's files from the inventory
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
