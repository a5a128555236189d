---
argument_specs:
  main:
    short_description: Make every node that is not the primary a streaming standby
    description:
      - Runs C(pgmahout clone) on the controller, for all standbys at once. It leaves alone what streams already.
    options:
      standbys_command:
        type: str
        required: true
        description: The pgmahout binary on the controller.
      standbys_facts:
        type: dict
        required: true
        description: What the machines said, by host, as pgmahout takes it.
      standbys_layout:
        type: dict
        required: true
        description: Where things are on this node.
      standbys_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      standbys_primary:
        type: str
        required: true
        description: Host that is primary.
      standbys_ready:
        type: bool
        default: true
        description: False in check mode on a host without the packages.
      standbys_name_primary:
        type: bool
        default: false
        description: Name the primary to the clone, which cannot ask standbys that were made by hand.
      standbys_replace:
        type: bool
        default: false
        description:
          - Whether data of this cluster that is no healthy standby, such as a former primary's, may be thrown away
            for a new base backup. What it holds alone is lost then.
      standbys_streaming:
        type: bool
        default: false
        description: Whether this node receives WAL already.
      standbys_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      standbys_secure_logging:
        type: bool
        default: true
        description: Hide the files that hold secrets from the output, with their differences.
