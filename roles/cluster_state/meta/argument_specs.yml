---
argument_specs:
  main:
    short_description: Probe every node and find the primary
    description:
      - Probes each node in one round trip for packages, units, ports, space, data directory and server, and finds the
        primary. Refuses states in which a run could create a second primary.
      - "Result: C(cluster_state_probe) of each host, C(cluster_state_primary), C(cluster_state_exists)."
    options:
      cluster_state_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      cluster_state_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      cluster_state_initial_primary:
        type: str
        required: true
        description: Host that becomes primary when no node holds data.
      cluster_state_packages:
        type: list
        elements: str
        default: []
        description: Packages whose installed versions are reported. A node that lacks one counts as bare.
      cluster_state_further_packages:
        type: list
        elements: str
        default: []
        description: Further packages whose installed versions are reported.
      cluster_state_files:
        type: list
        elements: str
        default: []
        description: Files and directories whose owner, mode and content the later roles compare.
      cluster_state_ids:
        type: dict
        default: {}
        description: Each node's id in Pgpool-II, by host, from the inventory.
      cluster_state_stack:
        type: str
        default: pgpool
        description: The cluster manager whose obstacles are looked for.
      cluster_state_converting:
        type: bool
        default: false
        description: Allow the nodes to run a different stack than the inventory names.
      cluster_state_leaving:
        type: str
        default: ""
        description: >-
          The node being removed, which the inventory does not list. The other nodes may then get new ids, because every
          Pgpool-II is stopped before it reads them.
      cluster_state_units:
        type: list
        elements: str
        default: []
        description: Further systemd units whose state is reported.
  small:
    short_description: Refuse a change that needs site.yml
    description:
      - To be played after C(main).
    options:
      cluster_state_cluster:
        type: dict
        required: true
        description: The cluster, as C(pgmahout render --json) describes it.
  clients:
    short_description: Refuse a run that would shut out a connected client
    description:
      - To be played after C(main).
    options:
      cluster_state_cluster:
        type: dict
        required: true
        description: The cluster, as C(pgmahout render --json) describes it.
      cluster_state_layout:
        type: dict
        required: true
        description: The node's paths, as C(pgmahout render --json) describes them.
      cluster_state_users:
        type: list
        elements: dict
        required: true
        description: The users, as C(pgmahout render --json) describes them.
