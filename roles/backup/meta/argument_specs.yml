---
argument_specs:
  main:
    short_description: Backups and archived WAL, kept outside of the nodes
    description:
      - Tests the repository before it starts the services that write to it.
    options:
      backup_wanted:
        type: bool
        required: true
        description: Whether backups are enabled. If false, services that an earlier run started are stopped.
      backup_test_directory:
        type: str
        default: ""
        description: Where test restores put their copy of the data. If empty, beside the data.
      backup_directory:
        type: str
        default: ""
        description: The repository, if it lies on this node.
      backup_hands_over:
        type: bool
        default: false
        description: Whether this node has backups that belong elsewhere now.
      backup_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      backup_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      backup_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      backup_archive_directory:
        type: path
        required: true
        description: Where PostgreSQL archives its WAL on the node.
      backup_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
      backup_primary:
        type: str
        default: ""
        description: The node that is primary now.
      backup_ready:
        type: bool
        default: true
        description: False in check mode on a host without the package.
      backup_os_user:
        type: str
        default: postgres
        description: Operating system user of PostgreSQL.
      backup_keeper:
        type: dict
        default: {}
        description: Keys and address of the backup host, as the role backup_host reports them.
