---
galaxy_info:
  role_name: etcd
  namespace: pgmahout
  author: the pgmahout maintainers
  description: The etcd cluster that holds Patroni's leader key
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, patroni, replication]
dependencies: []
