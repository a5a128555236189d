---
galaxy_info:
  role_name: haproxy
  namespace: pgmahout
  author: the pgmahout maintainers
  description: HAProxy on every node, routing clients to the primary or to a standby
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
