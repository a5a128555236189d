---
__uninstall_note: /var/backups/pgmahout-removal
__uninstall_cluster: "{{ uninstall_rendered.cluster }}"
__uninstall_host: "{{ uninstall_rendered.hosts[inventory_hostname] }}"
__uninstall_stays: "{{ inventory_hostname == uninstall_primary and not uninstall_destroys | bool }}"
__uninstall_step: [sh, -c, "{{ lookup('ansible.builtin.file', 'step') }}", step]
__uninstall_roles: >-
  {{ [__uninstall_host.layout.node_role, 'pgmahout_pooler', 'pgmahout_replicators',
  __uninstall_cluster.postgresql.replication_user, __uninstall_cluster.pgpool.user]
  + (['streaming_replica'] if __uninstall_cluster.keys() | intersect(['kubernetes_networks', 'other_site']) else [])
  + ([__uninstall_cluster.postgresql.superuser] | reject('equalto', 'postgres') | list
  if __uninstall_cluster.adopt is defined else [])
  + ([__uninstall_cluster.monitoring.user] if __uninstall_cluster.monitoring is defined else []) }}
__uninstall_environment:
  note: "{{ __uninstall_note }}"
  cluster: "{{ __uninstall_cluster.name }}"
  node: "{{ inventory_hostname }}"
  primary: "{{ '' if uninstall_destroys | bool else uninstall_primary }}"
  bin: "{{ __uninstall_host.layout.postgresql_bin }}"
  conf: "{{ __uninstall_host.layout.postgresql_conf }}"
  data: "{{ __uninstall_cluster.postgresql.data_directory }}"
  archive: "{{ __uninstall_cluster.postgresql.archive_directory }}"
  port: "{{ __uninstall_cluster.postgresql.port | string }}"
  vip: "{{ __uninstall_cluster.vip }}"
  superuser: "{{ 'postgres' if __uninstall_cluster.adopt is defined else __uninstall_cluster.postgresql.superuser }}"
  roles: "{{ __uninstall_roles | join('\n') }}"
  slots: "{{ __uninstall_cluster.nodes | map(attribute='slot_name') | join(' ') }}"
  files: "{{ __uninstall_host.files | map(attribute='destination') | join('\n') }}"
  PGOPTIONS: "{{ __uninstall_host.layout.session_options }}"
