---
galaxy_info:
  role_name: conversion
  namespace: pgmahout
  author: the pgmahout maintainers
  description: The steps from one stack to the other while clients write
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, patroni, replication]
dependencies: []
