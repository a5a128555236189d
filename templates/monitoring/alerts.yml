---
# Rendered by pgmahout. Alerts stand on what the nodes say of themselves and on whether they answer, never on
# PostgreSQL's exporter, which falls silent with the server.
groups:
  - name: pgmahout
    interval: 5s
    rules:
      # Clients cannot write, or may lose what they wrote.
      - alert: NoPrimary
        expr: >-
          sum by (cluster) (pgmahout_node_primary) == 0
          unless max by (cluster) (pgmahout_site_follows) == 1
          or max by (cluster) (pgmahout_finding{id="site.no_leader"}) * 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: there is no primary, so nobody can write"
          next: pgmahout diagnose --all
          runbook_url: "{{ $externalURL }}/user/#noprimary"
      # Each node commits at its own ports. Clients come to the holder of the address, or else to any node.
      - alert: ClientsCannotWrite
        expr: >-
          max by (cluster) (pgmahout_node_commits) == 0
          or max by (cluster) (pgmahout_node_commits == 0 and on (cluster, node) pgmahout_node_vip == 1)
          or max by (cluster) (pgmahout_finding{id="clients.cannot_write"}) * 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: clients cannot write"
          next: pgmahout status names the port and the reason
          runbook_url: "{{ $externalURL }}/user/#clientscannotwrite"
      - alert: TwoPrimaries
        expr: >-
          sum by (cluster) (pgmahout_node_primary) > 1
          or max by (cluster) (pgmahout_finding{id="site.two_writers"}) * 2
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $value }} nodes accept writes"
          next: pgmahout status, then pgmahout fence the one that the others do not follow
          runbook_url: "{{ $externalURL }}/user/#twoprimaries"
      - alert: ClusterSilent
        expr: >-
          count by (cluster) (up{job="pgmahout"} == 1) < count by (cluster) (up{job="pgmahout"}) / 2
          or sum by (cluster) (up{job="pgmahout"}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: most hosts are unreachable"
          next: start the hosts, or repair the network between them and here
          runbook_url: "{{ $externalURL }}/user/#clustersilent"
      - alert: CommitsWait
        expr: pgmahout_synchronous_present < pgmahout_synchronous_needed
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: commits wait, because too few standbys can acknowledge them"
          next: bring a standby back; pgmahout status says which one is away
          runbook_url: "{{ $externalURL }}/user/#commitswait"
      - alert: NoQuorum
        expr: max by (cluster) (pgmahout_quorum) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: no quorum is seen, so no failover would happen"
          next: systemctl start pgpool2 on more nodes; with Patroni, pgmahout-etcd
          runbook_url: "{{ $externalURL }}/user/#noquorum"
      - alert: VirtualAddress
        expr: sum by (cluster) (pgmahout_node_vip) != 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $value }} nodes have the virtual IP, and one should"
          next: pgmahout status names the service to restart
          runbook_url: "{{ $externalURL }}/user/#virtualaddress"
      - alert: DiskFull
        expr: pgmahout_disk_free_ratio < 0.03
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }}: the disk of {{ $labels.directory }} is full"
          next: free disk space on {{ $labels.node }}, but never in pg_wal
          runbook_url: "{{ $externalURL }}/user/#diskfull"
      - alert: CommitsLost
        expr: >-
          pgmahout_last_change_loss > 0
          and on (cluster, node) time() - pgmahout_last_change_timestamp_seconds < 86400
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: a failover has lost commits, or may have"
          next: pgmahout history
          runbook_url: "{{ $externalURL }}/user/#commitslost"

      # It works, and somebody should look.
      - alert: HostSilent
        expr: up{job="pgmahout"} == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.node }}: the host does not answer
            {{- with printf "pgmahout_node_primary{cluster='%s'} == 1" $labels.cluster | query -}}
            ; the primary is {{ . | first | label "node" }}{{ end }}
          next: ssh {{ $labels.node }}
          runbook_url: "{{ $externalURL }}/user/#hostsilent"
      # A silent host, a pause and a lost quorum stop a failover too, but have alerts of their own.
      - alert: FailoverNotReady
        expr: max by (cluster, node, id, hinders) (pgmahout_obstacle)
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.node }}: {{ $labels.id }} stands in the way of
            {{ if eq $labels.hinders "failover" }}a failover{{ else }}the old primary's return after a failover{{ end }}
          next: pgmahout status explains it
          runbook_url: "{{ $externalURL }}/user/#failovernotready"
      - alert: ServerDown
        expr: pgmahout_server_answers == 0 unless on (cluster, node) pgmahout_node_fenced == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: its PostgreSQL does not answer"
          next: pgmahout diagnose {{ $labels.node }}
          runbook_url: "{{ $externalURL }}/user/#serverdown"
      - alert: Fenced
        expr: pgmahout_node_fenced == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: it is fenced and does not come back by itself"
          next: pgmahout rejoin {{ $labels.node }}
          runbook_url: "{{ $externalURL }}/user/#fenced"
      - alert: NotStreaming
        expr: >-
          pgmahout_node_streaming == 0
          and on (cluster, node) pgmahout_node_primary == 0
          and on (cluster, node) pgmahout_server_answers == 1
          and on (cluster) sum by (cluster) (pgmahout_node_primary) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: it does not stream from the primary"
          next: pgmahout diagnose {{ $labels.node }}
          runbook_url: "{{ $externalURL }}/user/#notstreaming"
      # Of a standby whose replay stands still PostgreSQL knows no delay.
      - alert: Behind
        expr: >-
          pgmahout_replication_lag_bytes > 16777216
          unless on (cluster, node) pgmahout_replication_delay_seconds <= 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: it is {{ $value | humanize1024 }}B behind the primary"
          next: pgmahout diagnose {{ $labels.node }}
          runbook_url: "{{ $externalURL }}/user/#behind"
      # The value is that of the best node, and each site measures it by itself.
      - alert: SiteBehind
        expr: min by (cluster) (pgmahout_site_behind_seconds) > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.cluster }}: the following site is {{ $value | humanizeDuration }} and
            {{ with printf "min(pgmahout_site_behind_bytes{cluster='%s'})" $labels.cluster | query -}}
            {{ . | first | value | humanize1024 }}B{{ end }} behind
          next: pgmahout status, on both sites
          runbook_url: "{{ $externalURL }}/user/#sitebehind"
      - alert: SlotAtRisk
        expr: >-
          pgmahout_slot_retained_bytes / on (cluster, node) group_left () pgmahout_slot_limit_bytes > 0.8
          or pgmahout_slot_lost == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: slot {{ $labels.slot }} is about to lose its WAL, or has"
          next: pgmahout status, then pgmahout rejoin the node of that slot
          runbook_url: "{{ $externalURL }}/user/#slotatrisk"
      - alert: ArchiveFailing
        expr: pgmahout_archive_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: PostgreSQL cannot archive its WAL, which fills the disk"
          next: pgmahout diagnose {{ $labels.node }}
          runbook_url: "{{ $externalURL }}/user/#archivefailing"
      - alert: DiskNearlyFull
        expr: pgmahout_disk_free_ratio < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.node }}: {{ $value | humanizePercentage }} of the disk of {{ $labels.directory }} is free
          next: df -h on {{ $labels.node }}
          runbook_url: "{{ $externalURL }}/user/#disknearlyfull"
      # Compared with what came by the same answer: a Prometheus whose disk is full keeps some answers and loses others.
      - alert: Unguarded
        expr: >-
          (node_uname_info{job="pgmahout"} unless on (cluster, node) pgmahout_written_timestamp_seconds)
          or timestamp(pgmahout_written_timestamp_seconds) - pgmahout_written_timestamp_seconds > 60
          or pgmahout_node_guarded == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: a service of pgmahout does not run there"
          next: systemctl enable --now pgmahout-guard pgmahout-heal pgmahout-metrics on {{ $labels.node }}
          runbook_url: "{{ $externalURL }}/user/#unguarded"
      - alert: Connections
        expr: pgmahout_connections > 0.85 * pgmahout_connections_limit
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: {{ $value }} clients, and soon PostgreSQL refuses more"
          next: select usename, client_addr, state, count(*) from pg_stat_activity group by 1, 2, 3
          runbook_url: "{{ $externalURL }}/user/#connections"
      - alert: PoolFull
        expr: pgmahout_pool_free == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: its Pgpool-II takes no further client"
          next: close what clients leave open, or raise pgmahout_num_init_children
          runbook_url: "{{ $externalURL }}/user/#poolfull"
      - alert: TransactionIds
        expr: pgmahout_xid_age > 500000000 and on (cluster, node) pgmahout_node_primary == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: old rows are not frozen, and in the end the database stops writing"
          next: end the oldest transaction, and check autovacuum
          runbook_url: "{{ $externalURL }}/user/#transactionids"
      - alert: Paused
        expr: max by (cluster) (pgmahout_node_paused) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: automatic failover has been paused for an hour"
          next: pgmahout resume
          runbook_url: "{{ $externalURL }}/user/#paused"
      - alert: Entrance
        expr: pgmahout_finding{id=~"entrance[.].*"}
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} {{ $labels.node }}: clients may not get in ({{ $labels.id }})"
          next: pgmahout status explains it
          runbook_url: "{{ $externalURL }}/user/#entrance"
      - alert: PoolerWaits
        expr: pgmahout_pooler_wait_seconds > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} {{ $labels.node }}: clients of PgBouncer wait {{ $value }} s for a session"
          next: end long transactions, or raise pgmahout_pgbouncer_pool_size
          runbook_url: "{{ $externalURL }}/user/#poolerwaits"
      # Whatever else pgmahout status finds; what has an alert of its own above is left out.
      - alert: Finding
        expr: >-
          pgmahout_finding{severity=~"warning|critical", id=~"(backup|certificate|logical|sorting|upgrade|way)[.].*"}
          or pgmahout_finding{severity=~"warning|critical", id=~"pgpool[.](silent|calls_down|wrong_primary)"}
          or pgmahout_finding{id=~"etcd[.]stopped|patroni[.]silent"}
          or pgmahout_finding{severity=~"warning|critical", id=~"(node[.]versions|slot[.]missing|synchronous[.]off)"}
          or pgmahout_finding{severity=~"warning|critical", id=~"standby[.](replay_paused|delayed)|vip[.]elsewhere"}
          or pgmahout_finding{severity=~"warning|critical", id=~"watchdog[.]two_leaders|server[.]locked"}
          or pgmahout_finding{id=~"data[.]damaged|node[.]stuck|site[.]not_following|index[.]invalid"}
          or pgmahout_finding{severity="warning", id=~"server[.](next_start|lacks)|slot[.]unused"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} {{ $labels.node }}: {{ $labels.id }}"
          next: pgmahout status explains it
          runbook_url: "{{ $externalURL }}/user/#finding"

      # Worth knowing.
      # Each node tells the last change that it has seen. The label node names the former primary.
      - alert: PrimaryChanged
        expr: >-
          label_replace(max by (cluster, from, to) (
          topk by (cluster) (1, pgmahout_last_change_timestamp_seconds) > time() - 600
          unless on (cluster, node) pgmahout_last_change_restore), "node", "$1", "from", "(.*)")
          and on (cluster, to) label_replace(pgmahout_node_primary == 1, "to", "$1", "node", "(.*)")
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.to }} has taken the place of {{ $labels.from }}"
          next: pgmahout history
          runbook_url: "{{ $externalURL }}/user/#primarychanged"
      - alert: Restored
        expr: >-
          pgmahout_last_change_restore
          and on (cluster, node) time() - pgmahout_last_change_timestamp_seconds < 600
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.cluster }}: restored to {{ $labels.moment }}, on {{ $labels.node }}"
          next: pgmahout history
          runbook_url: "{{ $externalURL }}/user/#restored"
      # It goes to nobody, and hides what a host's loss and return bring along.
      - alert: Aftermath
        expr: >-
          label_replace(max by (cluster, node) (
          max_over_time(ALERTS{alertname="HostSilent", alertstate="firing"}[2m])), "hides", "node", "", "")
          or label_replace(max by (cluster, node) (
          max_over_time(ALERTS{alertname="HostSilent", alertstate="firing"}[11m])), "hides", "change", "", "")
        labels: {severity: none}
        annotations:
          summary: "{{ $labels.node }}: it was unreachable a short while ago"
          runbook_url: "{{ $externalURL }}/user/#aftermath"
      # It always fires: a service elsewhere that hears it no more tells people that all is dark.
      - alert: Heartbeat
        expr: vector(1)
        labels: {severity: none}
        annotations:
          summary: Alerts get out
          runbook_url: "{{ $externalURL }}/user/#heartbeat"
