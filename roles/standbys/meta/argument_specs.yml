---
argument_specs:
  main:
    short_description: Make every node that is not the primary a streaming standby
    description:
      - Runs C(pgmahout clone) on the controller, for all standbys at once. Skips nodes that already stream.
    options:
      standbys_command:
        type: str
        required: true
        description: The pgmahout binary on the controller.
      standbys_facts:
        type: dict
        required: true
        description: Facts by host, in the format of pgmahout's C(--facts).
      standbys_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      standbys_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      standbys_primary:
        type: str
        required: true
        description: The primary's host.
      standbys_ready:
        type: bool
        default: true
        description: False in check mode on a host without the packages.
      standbys_name_primary:
        type: bool
        default: false
        description: >-
          Pass the primary's name to C(pgmahout clone), which cannot query standbys that were set up manually.
      standbys_allow_other_sorting:
        type: bool
        default: false
        description: Clone a new node even if its C library or ICU differs from the primary's.
      standbys_replace:
        type: bool
        default: false
        description: >-
          Allow a new base backup to replace data of this cluster that is not a healthy standby, such as a former
          primary's. Transactions that exist only there are lost.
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
        description: Hide files that contain secrets, and their diffs, in the output.
