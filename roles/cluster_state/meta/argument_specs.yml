---
argument_specs:
  main:
    short_description: Ask every node what it holds and which server is primary
    description:
      - Asks each node in one round trip for packages, units, ports, space, data directory and server, and decides from
        the answers who is primary. Refuses states in which a run could make a second primary.
      - "Result: C(cluster_state_probe) of each host, C(cluster_state_primary), C(cluster_state_exists)."
    options:
      cluster_state_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      cluster_state_layout:
        type: dict
        required: true
        description: Where things are on this node.
      cluster_state_initial_primary:
        type: str
        required: true
        description: Host that becomes primary when no node holds data.
      cluster_state_packages:
        type: list
        elements: str
        default: []
        description: Packages whose installed versions are wanted, and without which a node counts as bare.
      cluster_state_further_packages:
        type: list
        elements: str
        default: []
        description: Packages whose installed versions are wanted, too.
      cluster_state_files:
        type: list
        elements: str
        default: []
        description: Files and directories whose owner, mode and content the later roles compare.
      cluster_state_ids:
        type: dict
        default: {}
        description: The number of every node in Pgpool-II, by host, as the inventory gives it.
      cluster_state_converting:
        type: bool
        default: false
        description: The nodes may run another stack than the inventory names.
      cluster_state_leaving:
        type: str
        default: ""
        description: >-
          The node that is being taken out of the cluster, which the inventory has no more. The others may get other
          numbers then, because every Pgpool-II is stopped before it reads them.
      cluster_state_units:
        type: list
        elements: str
        default: []
        description: More systemd units whose state is wanted.
