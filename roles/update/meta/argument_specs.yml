---
argument_specs:
  main:
    short_description: Update the packages on one node of a running cluster and restart what needs it
    description:
      - Installs the updates that C(pgmahout update) proposed for this node, without restarting their services, then
        restarts PostgreSQL with C(pgmahout restart). A primary switches over first. Run it on one node at a time.
      - To be played for one node at a time.
    options:
      update_node:
        type: dict
        required: true
        description: This node's updates, from C(pgmahout update --dry-run --json).
      update_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      update_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      update_command:
        type: str
        default: ""
        description: >-
          The pgmahout binary on the controller. If empty, this tree's build is used, or else the installed one.
      update_os_user:
        type: str
        default: postgres
        description: Operating system user of PostgreSQL.
      update_wait_seconds:
        type: int
        default: 0
        description: How long one restart or the switchover may take. With 0, for as long as it moves.
      update_system: &system
        type: bool
        default: false
        description: Update all packages, and reboot where that is needed.
      update_successor:
        type: str
        default: ""
        description: The standby to which a primary switches over. If empty, the best one.
      update_keeps_primary:
        type: bool
        default: false
        description: Whether a primary restarts or reboots in place, instead of switching over.
      update_reboot_seconds:
        type: int
        default: 1800
        description: How long a host may take to boot, and about how long to be back in service.
  look:
    short_description: Ask pgmahout which updates each node would get
    description:
      - "Result: C(update_nodes), in update order, and C(update_pools), the nodes whose Pgpool-II must restart."
    options:
      update_command:
        type: str
        default: ""
        description: >-
          The pgmahout binary on the controller. If empty, this tree's build is used, or else the installed one.
      update_system: *system
      update_package:
        type: str
        default: ""
        description: pgmahout's package for the nodes, on the controller; empty means the one that site.yml takes.
