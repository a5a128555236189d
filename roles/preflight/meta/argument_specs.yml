---
argument_specs:
  main:
    short_description: Stop before any change if a machine or the network is unfit
    options:
      preflight_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      preflight_node:
        type: dict
        required: true
        description: This node's part of the description.
      preflight_interface:
        type: str
        required: true
        description: Device that holds the node's address; empty when none does.
      preflight_probe:
        type: dict
        required: true
        description: The result of the role cluster_state's probe for this node.
      preflight_minimum_memory_mb:
        type: int
        default: 900
        description: Minimum memory of a node, in MiB.
      preflight_minimum_free_mb:
        type: int
        default: 1024
        description: Minimum free space for the data and for the archive, in MiB.
      preflight_own_package:
        type: bool
        default: false
        description: Whether pgmahout's package is the user's own, perhaps built for an older release of the system.
      preflight_maximum_time_difference:
        type: int
        default: 10
        description: >-
          Maximum clock difference in seconds. The clocks are read one after another, so a few seconds mean nothing.
