---
argument_specs:
  main:
    short_description: Pgpool-II with watchdog and VIP, and every backend attached
    description:
      - Reloads where possible. Restarts only for parameters that need it, one node at a time, the leader last.
    options:
      pgpool_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      pgpool_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      pgpool_serves:
        type: bool
        default: true
        description: Wait until every backend is up. A site that follows another has no primary to wait for.
      pgpool_anew:
        type: bool
        default: false
        description: >-
          Start all Pgpool-II together. Set it when all were stopped and their status files removed, because a node left
          or the node ids changed.
      pgpool_address:
        type: str
        required: true
        description: This node's address in the cluster's network.
      pgpool_backends:
        type: list
        elements: str
        default: []
        description: The hosts to which clients may be sent. If empty, all.
      pgpool_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
      pgpool_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      pgpool_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      pgpool_os_user:
        type: str
        default: postgres
        description: Operating system user of Pgpool-II.
      pgpool_ready:
        type: bool
        default: true
        description: False in check mode on a host without the packages.
      pgpool_secure_logging:
        type: bool
        default: true
        description: Hide files that contain secrets, and their diffs, in the output.
      pgpool_wait_seconds:
        type: int
        default: 120
        description: How long to wait for the VIP, and for a watchdog that was restarted.
      pgpool_attach_seconds:
        type: int
        default: 20
        description: How long Pgpool-II may take to mark an attached backend up.
      pgpool_pause_seconds:
        type: int
        default: 3
        description: >-
          How long all Pgpool-II stay down when the watchdog key changes. The slowest must stop within this time.
      pgpool_vote_seconds:
        type: int
        default: 10
        description: How long failover votes against a backend may still arrive after Pgpool-II has started.
  renew:
    short_description: Restart Pgpool-II after an update, one node at a time, the leader last
    options:
      pgpool_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      pgpool_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      pgpool_address:
        type: str
        required: true
        description: This node's address in the cluster's network.
      pgpool_backends:
        type: list
        elements: str
        default: []
        description: The hosts to which clients may be sent. If empty, all.
      pgpool_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      pgpool_renewed:
        type: bool
        required: true
        description: Whether this node's Pgpool-II must restart.
