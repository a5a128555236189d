---
galaxy_info:
  role_name: rendered_files
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Copy the rendered files of one stage to the node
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
