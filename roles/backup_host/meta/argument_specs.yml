---
argument_specs:
  main:
    short_description: Store a cluster's backups on a host that is not a node
    description:
      - Sets the fact backup_host_trust, which role backup takes as backup_keeper.
    options:
      backup_host_wanted:
        type: dict
        required: true
        description: The backup host's part of the output of C(pgmahout render --json).
      backup_host_cluster:
        type: dict
        required: true
        description: The cluster description from the same output.
      backup_host_node_home:
        type: path
        required: true
        description: Home of the user postgres on the nodes.
