---
argument_specs:
  main:
    short_description: Keeps a cluster's backups on a host that is no node
    description:
      - Sets the fact backup_host_trust, which role backup takes as backup_keeper.
    options:
      backup_host_wanted:
        type: dict
        required: true
        description: The host's part of what C(pgmahout render --json) prints.
      backup_host_cluster:
        type: dict
        required: true
        description: The cluster as the same describes it.
      backup_host_node_home:
        type: path
        required: true
        description: Home of the user postgres on the nodes.
