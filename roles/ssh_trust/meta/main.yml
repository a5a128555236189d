---
galaxy_info:
  role_name: ssh_trust
  namespace: pgmahout
  author: the pgmahout maintainers
  description: An SSH key for the user postgres on each node, valid only for the node agent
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
