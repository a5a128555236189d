---
argument_specs:
  main:
    short_description: Convert a cluster to the other stack while clients keep writing
    options:
      conversion_cluster:
        type: dict
        required: true
        description: The description of the target cluster.
      conversion_host:
        type: dict
        required: true
        description: The node's layout, names and rendered files.
      conversion_probe:
        type: dict
        required: true
        description: The probe's result for this node.
      conversion_primary:
        type: str
        required: true
        description: The name of the primary.
