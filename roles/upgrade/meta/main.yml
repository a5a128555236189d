---
galaxy_info:
  role_name: upgrade
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Give the nodes the files of a second major version of PostgreSQL
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, upgrade]
dependencies: []
