---
argument_specs:
  main:
    short_description: Run a pgmahout command that changes the cluster
    options:
      operation_name:
        type: str
        required: true
        choices: [switchover, failover, rejoin, pause, resume, fence, restart, update, reboot, machines]
        description: The pgmahout command to run.
      operation_words:
        type: list
        elements: str
        default: []
        description: Further arguments, such as C(--to) and a name.
      operation_command:
        type: str
        default: ""
        description: >-
          The pgmahout binary on the controller. If empty, this tree's build is used, or else the installed one.
      operation_timeout:
        type: int
        default: 0
        description: >-
          Timeout in seconds.
          With 0 the command goes on while its work moves, and ends by itself when that stands still.
      operation_retries:
        type: int
        default: 0
        description: How often a command that fails or refuses is run again, a second later.
      operation_only_look:
        type: bool
        default: false
        description: Do a dry run, as in check mode, and store the result in C(operation_answer).
