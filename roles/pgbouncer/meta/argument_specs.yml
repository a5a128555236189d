---
argument_specs:
  main:
    short_description: PgBouncer on every node, which pools transactions and holds clients back during planned changes
    description:
      - Runs PgBouncer as a separate service, beside any other PgBouncer on the host. A reload keeps all sessions.
    options:
      pgbouncer_wanted:
        type: bool
        required: true
        description: Whether PgBouncer is enabled. If false, a service that an earlier run started is stopped.
      pgbouncer_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      pgbouncer_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      pgbouncer_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      pgbouncer_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
      pgbouncer_ready:
        type: bool
        default: true
        description: False in check mode on a host without the package.
