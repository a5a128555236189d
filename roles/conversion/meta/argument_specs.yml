---
argument_specs:
  main:
    short_description: The steps from one stack to the other while clients write
    options:
      conversion_cluster:
        type: dict
        required: true
        description: The description of the cluster as it shall be.
      conversion_host:
        type: dict
        required: true
        description: The node's layout, names and rendered files.
      conversion_probe:
        type: dict
        required: true
        description: What the probe reports of the node.
      conversion_primary:
        type: str
        required: true
        description: The name of the primary.
