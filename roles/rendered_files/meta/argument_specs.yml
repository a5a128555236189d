---
argument_specs:
  main:
    short_description: Copy the rendered files of one stage to the node
    description:
      - All rendered files are copied by this role. It touches only files that differ in content, owner, group or mode.
        Each file notifies the handler topic in its C(on_change).
    options:
      rendered_files_stage:
        type: str
        required: true
        choices: [system, node, postgresql, pgpool, recovery, proxy, backup, monitoring, etcd, pooler]
        description: The stage whose files are handled.
      rendered_files_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      rendered_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, by path, from the probe of the role cluster_state. If
          empty, the role checks the files itself.
      rendered_files_read:
        type: dict
        default: {}
        description: >-
          When the running service last read its files, in seconds since 1970, by handler topic. A newer file notifies
          its topic even if it needs no copying, because a run may have stopped between copy and reload.
      rendered_files_secure_logging:
        type: bool
        default: true
        description: Hide files that contain secrets, and their diffs, in the output.
  put_back:
    short_description: Restore the old files of a service that rejects its new ones
    description:
      - Sets C(rendered_files_refused) to the service's error and its current state. The caller must fail the run.
    options:
      rendered_files_stage:
        type: str
        required: true
        description: The stage whose files are handled.
      rendered_files_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      rendered_files_unit:
        type: str
        required: true
        description: The systemd unit of the service.
      rendered_files_state:
        type: str
        required: true
        choices: [reloaded, restarted]
        description: Whether the service is C(reloaded) or C(restarted) to read its old files.
      rendered_files_since:
        type: float
        required: true
        description: >-
          When the service last read its files, in seconds since 1970. Files replaced after that are restored.
      rendered_files_which:
        type: str
        default: .
        description: Regular expression for the paths of the files that may be restored.
      rendered_files_problem:
        type: str
        default: ""
        description: The service's error message; by default the last lines of its journal.
  end_turn:
    short_description: Fail a rolling restart if the service did not start with its new files on a node
    description:
      - The old files are also restored on all nodes that have not restarted yet.
    options:
      rendered_files_stage:
        type: str
        required: true
        description: The stage whose files are handled.
      rendered_files_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      rendered_files_unit:
        type: str
        required: true
        description: The systemd unit of the service.
      rendered_files_state:
        type: str
        required: true
        choices: [reloaded, restarted]
        description: Whether the service is C(reloaded) or C(restarted) to read its old files.
      rendered_files_since:
        type: float
        required: true
        description: >-
          When the service last read its files, in seconds since 1970. Files replaced after that are restored.
      rendered_files_which:
        type: str
        default: .
        description: Regular expression for the paths of the files that may be restored.
      rendered_files_turn:
        type: str
        required: true
        description: The node that was just restarted.
      rendered_files_order:
        type: list
        elements: str
        required: true
        description: The nodes in restart order.
