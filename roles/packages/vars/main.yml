---
__packages_family: "{{ 'debian' if ansible_facts['os_family'] == 'Debian' else 'el' }}"
__packages_branch: "{{ packages_pgpool_version | regex_search('^[0-9]+[.][0-9]+') }}"
__packages_manager: "{{ __packages_managers[packages_stack] }}"
__packages_names: "{{ __packages_postgresql + __packages_manager.names + __packages_tools }}"
__packages_missing: "{{ (__packages_names + packages_further) | difference(packages_installed.keys() | list) }}"
__packages_needed: >-
  {{ __packages_missing | length > 0 or __packages_wrong_postgresql | bool or __packages_wrong_pgpool | bool }}
# What was installed before, or what package_facts found after the installation.
__packages_known: >-
  {{ dict(ansible_facts['packages'].keys() | zip(ansible_facts['packages'].values() | map('first') |
  map(attribute='version')))
  if ansible_facts['packages'] is defined else packages_installed }}
__packages_version_of_postgresql: "{{ __packages_known[__packages_postgresql_package] | default('') }}"
__packages_version_of_pgpool: "{{ __packages_known[__packages_pgpool_package] | default('') }}"
# "15.6-1.pgdg120+1", "1:15.6-1": the branch before the first dot, without epoch.
__packages_wrong_postgresql: >-
  {{ (__packages_version_of_postgresql | regex_replace('^[0-9]+:', '') | regex_search('^[0-9]+') | default('', true))
  != packages_postgresql_version | string }}
__packages_wrong_pgpool: >-
  {{ (__packages_version_of_pgpool | regex_replace('^[0-9]+:', '') | regex_search('^[0-9]+[.][0-9]+') | default('',
  true))
  != __packages_branch and __packages_pgpool_package in __packages_names }}
# policy-rc.d decides whether packages may start services. A file with this content is ours, or was left by an
# interrupted run of the apt module.
__packages_policy_content: "#!/bin/sh\nexit 101\n"
__packages_policy_is_ours: >-
  {{ not __packages_policy.stat.exists or __packages_policy.stat.checksum | default('') ==
  __packages_policy_content | hash('sha1') }}
