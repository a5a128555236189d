---
argument_specs:
  main:
    short_description: Prepare the operating system for a PostgreSQL server
    options:
      system_data_directory:
        type: str
        required: true
        description: PostgreSQL's data directory.
      system_archive_directory:
        type: str
        required: true
        description: Directory of archived WAL.
      system_wal_directory:
        type: str
        default: ""
        description: Directory of the WAL, if it is outside the data directory.
      system_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      system_time_sync:
        type: bool
        default: true
        description: Install chrony if no time service runs (never in a container).
      system_sysctl:
        type: dict
        default:
          vm.swappiness: "1"
          vm.dirty_background_bytes: "67108864"
          vm.dirty_bytes: "536870912"
        description:
          - Kernel parameters (never in a container). Swapping a server's memory and writing gigabytes of dirty pages at
            once both look like a dead node to the health checks.
      system_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      system_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: >-
          The node's files as C(pgmahout render --json) lists them. Stage C(system) holds the kernel's network
          parameters.
      system_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
