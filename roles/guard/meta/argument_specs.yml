---
argument_specs:
  main:
    short_description: Start pgmahout's services and wait for synchronous replication
    description:
      - Starts the services whose units the role tools installed, and waits until commits on the primary need as many
        standbys as the inventory says.
    options:
      guard_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      guard_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      guard_primary:
        type: str
        required: true
        description: The primary's host.
      guard_synchronous_names:
        type: str
        required: true
        description: >-
          Expected C(synchronous_standby_names) with this node as primary; empty for asynchronous replication.
      guard_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      guard_os_user:
        type: str
        default: postgres
        description: Operating system user that queries the server.
      guard_ready:
        type: bool
        default: true
        description: False in check mode on a host without the packages.
      guard_wait_seconds:
        type: int
        default: 60
        description: How long to wait for the primary's synchronous_standby_names.
