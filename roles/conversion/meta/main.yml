---
galaxy_info:
  role_name: conversion
  namespace: pgmahout
  author: the pgmahout maintainers
  description: Convert a cluster to the other stack while clients keep writing
  license: PostgreSQL
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
    - name: Ubuntu
      versions: [all]
  galaxy_tags: [postgresql, patroni, replication]
dependencies: []
