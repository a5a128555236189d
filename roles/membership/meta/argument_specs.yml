---
argument_specs:
  name:
    short_description: Check that the node's name was confirmed and that the inventory is ready for this step
    options:
      membership_node:
        type: str
        required: true
        description: Host that joins or leaves.
      membership_confirm:
        type: str
        default: ""
        description: The same name, as the user typed it.
      membership_leaves:
        type: bool
        default: true
        description: If true, the node must be absent from the inventory; if false, it must be present.
      membership_gone:
        type: bool
        default: false
        description: Whether the node is permanently lost. If false, it must have been retired.
  joining:
    short_description: Check that the cluster is healthy and that the joining node holds no data to lose
    options:
      membership_node:
        type: str
        required: true
        description: Host that joins.
  detach:
    short_description: Check that the cluster can run without a node, and stop routing clients to it
    options:
      membership_node:
        type: str
        required: true
        description: Host that leaves.
      membership_command:
        type: str
        required: true
        description: The pgmahout binary on the controller.
      membership_facts:
        type: dict
        default: {}
        description: >-
          Facts and settings by host, in the format of pgmahout's C(--facts). If empty, pgmahout reads the inventory
          itself.
      membership_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      membership_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      membership_backends:
        type: list
        elements: str
        default: []
        description: The hosts to which clients may be sent. If empty, all.
      membership_fewest_nodes:
        type: int
        default: 1
        description: How many nodes must stay.
      membership_number:
        type: int
        required: true
        description: The node's id in Pgpool-II.
      membership_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      membership_os_user:
        type: str
        default: postgres
        description: Operating system user of the servers.
  retire:
    short_description: Stop the services of a fenced node
    options:
      membership_node:
        type: str
        required: true
        description: Host that leaves.
      membership_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      membership_manifest:
        type: list
        elements: dict
        default: []
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them; those that hold secrets are removed.
      membership_os_user:
        type: str
        default: postgres
        description: Operating system user of the servers.
  left:
    short_description: Revoke the nodes' SSH access on a removed host
    options:
      membership_layout:
        type: dict
        required: true
        description: Paths and service names on a node.
      membership_os_user:
        type: str
        default: postgres
        description: Operating system user of the servers.
  forget:
    short_description: Check that a node is down and nothing depends on it, and drop its slot everywhere
    options:
      membership_node:
        type: str
        required: true
        description: Host that left the inventory.
      membership_gone:
        type: bool
        default: false
        description: Whether the node is permanently lost. If false, it must have been retired.
      membership_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      membership_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      membership_primary:
        type: str
        required: true
        description: The primary's host.
      membership_confirmers:
        type: list
        elements: str
        default: []
        description: The hosts that can acknowledge commits from now on. If empty, all can.
      membership_slot:
        type: str
        required: true
        description: The replication slot of the node that left.
      membership_os_user:
        type: str
        default: postgres
        description: Operating system user of the servers.
      membership_wait_seconds:
        type: int
        default: 120
        description: How long the standbys may take to receive what the primary has written.
  narrow:
    short_description: On the primary, make sure that no commit depends on a standby that gets a tag
    options:
      membership_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      membership_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      membership_primary:
        type: str
        required: true
        description: The primary's host.
      membership_confirmers:
        type: list
        elements: str
        default: []
        description: The hosts that can acknowledge commits from now on. If empty, all can.
      membership_synchronous_names:
        type: str
        required: true
        description: The primary's synchronous_standby_names without the tagged standbys.
      membership_os_user:
        type: str
        default: postgres
        description: Operating system user of the servers.
      membership_wait_seconds:
        type: int
        default: 120
        description: How long the standbys may take to receive what the primary has written.
