---
argument_specs:
  main:
    short_description: The etcd cluster that holds Patroni's leader key
    options:
      etcd_cluster: &cluster
        type: dict
        required: true
        description: The cluster's description.
      etcd_members: &members
        type: list
        elements: dict
        required: true
        description: The nodes that run etcd, each with name, address and slot_name.
      etcd_manifest:
        type: list
        elements: dict
        required: true
        description: The node's rendered files.
      etcd_files_known:
        type: dict
        required: true
        description: Owner, group, mode and checksum of existing files, from the probe.
      etcd_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
  restart:
    short_description: Restart this member while all others answer
    options:
      etcd_cluster: *cluster
      etcd_members: *members
