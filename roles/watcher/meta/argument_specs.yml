---
argument_specs:
  main:
    short_description: Prometheus and Alertmanager on a host outside the cluster
    description:
      - All hosts of the group C(monitoring) run it together, after the nodes.
    options:
      watcher_cluster:
        type: dict
        required: true
        description: The cluster as C(pgmahout render --json) describes it.
      watcher_layout:
        type: dict
        required: true
        description: Paths and service names, as on a node.
      watcher_machines:
        type: dict
        required: true
        no_log: true
        description: The nodes' facts and settings.
      watcher_command:
        type: str
        required: true
        description: The pgmahout command on the controller.
      watcher_closes_ports:
        type: bool
        default: true
        description: Whether to restrict access to the host's monitoring ports.
      watcher_secure_logging:
        type: bool
        default: true
        description: Hide values that may hold secrets.
