---
galaxy_info:
  role_name: watcher
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Prometheus and Alertmanager on a host outside the cluster
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, prometheus, monitoring]
dependencies: []
