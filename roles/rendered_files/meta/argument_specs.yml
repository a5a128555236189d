---
argument_specs:
  main:
    short_description: Bring the rendered files of one stage to the node
    description:
      - The one place where rendered files are copied. Only what differs in content, owner, group or mode is touched;
        each file notifies the topic that its C(on_change) names.
    options:
      rendered_files_stage:
        type: str
        required: true
        choices: [system, node, postgresql, pgpool, recovery, proxy, backup, monitoring, etcd]
        description: Which of the files.
      rendered_files_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      rendered_files_known:
        type: dict
        default: {}
        description:
          - Owner, group, mode and checksum of what is there, by path, as the probe of role cluster_state reports it.
            Empty makes the role look for itself.
      rendered_files_read:
        type: dict
        default: {}
        description:
          - When the service that runs last read its files, in seconds since 1970, by the topic that they notify. A file
            that is newer notifies its topic although it needs no copying.
      rendered_files_secure_logging:
        type: bool
        default: true
        description: Hide the files that hold secrets from the output, with their differences.
  put_back:
    short_description: Give a service that does not take its new files the old ones back
    description:
      - Notes in C(rendered_files_refused) what the service says and how it goes on. Whoever calls it ends the run.
    options:
      rendered_files_stage:
        type: str
        required: true
        description: Which of the files.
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
        description: How it reads its old files again.
      rendered_files_since:
        type: float
        required: true
        description: >-
          When the service last took its files, in seconds since 1970. Files that were replaced later are put back.
      rendered_files_which:
        type: str
        default: .
        description: Regular expression for the paths of files that may be put back.
      rendered_files_problem:
        type: str
        default: ""
        description: What the service says; if not given, the last lines of its journal.
  end_turn:
    short_description: End the run where a service did not come up with its new files on the node whose turn it was
    description:
      - All other nodes that have not restarted with these files get the old ones back as well.
    options:
      rendered_files_stage:
        type: str
        required: true
        description: Which of the files.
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
        description: How it reads its old files again.
      rendered_files_since:
        type: float
        required: true
        description: >-
          When the service last took its files, in seconds since 1970. Files that were replaced later are put back.
      rendered_files_which:
        type: str
        default: .
        description: Regular expression for the paths of files that may be put back.
      rendered_files_turn:
        type: str
        required: true
        description: The node whose turn it was.
      rendered_files_order:
        type: list
        elements: str
        required: true
        description: The nodes in the order of their turns.
