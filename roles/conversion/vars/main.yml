---
__conversion_to: "{{ 'patroni' if conversion_cluster.patroni is defined else 'pgpool' }}"
__conversion_from: "{{ 'patroni' if conversion_probe.deployed.patroni is defined else 'pgpool' }}"
__conversion_begun: >-
  {{ ansible_play_hosts | map('extract', hostvars, ['cluster_state_probe', 'files'])
  | select('contains', '/etc/pgmahout/converting') | list | length > 0 }}
__conversion_is_primary: "{{ inventory_hostname == conversion_primary }}"
__conversion_plan:
  patroni:
    - install Patroni, and start etcd
    - pause automatic failover
    - stop Pgpool-II; its port closes, and HAProxy's ports stay
    - let Patroni take the running primary over; the virtual IP moves there, and automatic failover is on again
    - restart one standby after the other under Patroni
    - switch over, which restarts the old primary under Patroni
  pgpool:
    - install Pgpool-II
    - pause automatic failover, and stop Patroni; the servers run on
    - restart one standby after the other under its own service
    - start Pgpool-II; the virtual IP moves to its leader
    - end the pause and switch over, which restarts the old primary under its own service
    - remove etcd's data and the members' keys
__conversion_step:
  - env
  - "PGHOST={{ conversion_host.layout.postgresql_socket }}"
  - "PGPORT={{ conversion_cluster.postgresql.port }}"
  - "PGUSER={{ conversion_cluster.postgresql.superuser }}"
  - "bin={{ conversion_host.layout.postgresql_bin }}"
  - "conf={{ conversion_host.layout.postgresql_conf }}"
  - "data={{ conversion_cluster.postgresql.data_directory }}"
  - "names={{ conversion_host.node.synchronous_standby_names }}"
  - "cluster={{ conversion_cluster.name }}"
  - "to={{ __conversion_to }}"
  - sh
  - -c
  - "{{ lookup('ansible.builtin.file', 'step') }}"
  - step
