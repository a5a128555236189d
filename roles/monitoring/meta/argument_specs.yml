---
argument_specs:
  main:
    short_description: Exporters, Prometheus and Alertmanager
    description:
      - Runs the packages' programs as separate services, beside any that the host already has.
    options:
      monitoring_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      monitoring_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description:
          - The node's files as C(pgmahout render --json) lists them. A service without a unit there is stopped.
      monitoring_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      monitoring_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
      monitoring_cluster:
        type: dict
        required: true
        description: The cluster as C(pgmahout render --json) describes it.
      monitoring_primary:
        type: str
        default: ""
        description: The current primary, where the exporter's database role is created.
      monitoring_ready:
        type: bool
        default: true
        description: False in check mode on a host without the packages.
      monitoring_os_user:
        type: str
        default: postgres
        description: Operating system user of PostgreSQL.
