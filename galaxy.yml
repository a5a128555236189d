---
# The same roles and playbooks as in a checkout, by their names: ansible-playbook pgmahout.cluster.site -i INVENTORY
namespace: pgmahout
name: cluster
version: 0.5.0
readme: README.md
authors: [the pgmahout maintainers]
description: PostgreSQL high availability for people with three machines
license_file: LICENSE
tags: [database, postgresql, pgpool, replication]
# Named in requirements.yml and not here: the distributions' package "ansible" brings them, and ansible-galaxy would
# fetch others all the same, made for a newer Ansible.
dependencies: {}
repository: https://pgmahout.invalid
# All that no playbook needs on the controller.
build_ignore:
  - .ansible-lint
  - .ci
  - .clang-format
  - .clang-tidy
  - .gitignore
  - .vagrant
  - .yamllint
  - CMakeLists.txt
  - CMakePresets.json
  - CONTRIBUTING.md
  - Vagrantfile
  - build
  - mkdocs.yml
  - callback_plugins
  - cmake
  - demo
  - inventories
  - package
  - pytest.ini
  - templates
  - test
  - tests
  - tools
