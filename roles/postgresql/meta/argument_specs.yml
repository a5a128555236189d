---
argument_specs:
  main:
    short_description: PostgreSQL's configuration, the first primary, its roles, databases and extensions
    description:
      - Creates a database cluster on the initial primary only if no node holds one. Reloads changed files. Restarts
        only servers with a pending restart, standbys first, one at a time.
    options:
      postgresql_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      postgresql_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      postgresql_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
      postgresql_is_adopted:
        type: bool
        default: false
        description: Whether this node's server is being adopted. If so, the role adoption installs its files.
      postgresql_left_alone:
        type: list
        elements: str
        default: []
        description: >-
          Existing directories (the data directory's parent, the archive) that keep their owner and mode, from the
          probe.
      postgresql_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      postgresql_users:
        type: list
        elements: dict
        required: true
        description: >-
          Roles with C(name), C(password), C(attributes) and C(groups), and C(hashed) if the password is a stored MD5
          hash.
      postgresql_databases:
        type: list
        elements: dict
        required: true
        description: >-
          Databases with C(name), C(owner), and perhaps C(readers) and C(writers). New ones may also have C(locale),
          C(encoding) and C(template).
      postgresql_locales:
        type: list
        elements: str
        description: Locales that the node must have; if not given, those of the databases.
      postgresql_tablespaces:
        type: list
        elements: str
        default: []
        description: Directories that every node gets for tablespaces.
      postgresql_extensions:
        type: list
        elements: dict
        required: true
        description: Extensions with C(name) and C(database), and C(preloaded) if they need their library loaded.
      postgresql_lacks_packages:
        type: bool
        default: false
        description: True in check mode if packages are missing. The configuration is not validated then.
      postgresql_primary:
        type: str
        required: true
        description: Host that is primary, or becomes it when no node holds data.
      postgresql_cluster_exists:
        type: bool
        required: true
        description: Whether any node holds data.
      postgresql_data:
        type: dict
        required: true
        description: What this node's data directory holds, as the probe reports it.
      postgresql_server:
        type: dict
        required: true
        description: This node's server state, from the probe.
      postgresql_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      postgresql_os_user:
        type: str
        default: postgres
        description: Operating system user of the server.
      postgresql_ready:
        type: bool
        default: true
        description: False in check mode on a host without the packages.
      postgresql_restart_primary:
        type: bool
        default: false
        description:
          - Whether a pending restart may restart the primary, which interrupts writes for some seconds. Standbys are
            restarted in any case.
      postgresql_secure_logging:
        type: bool
        default: true
        description: Hide secrets in the output and the logs.
      postgresql_wait_seconds:
        type: int
        default: 120
        description: How long to wait for a server that was started or restarted.
      postgresql_read_only:
        type: bool
        default: false
        description: The sessions of the applications' users begin read-only, because another site may lead.
  read_only:
    short_description: Let the sessions of the applications' users begin read-only, or no longer
    options:
      postgresql_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      postgresql_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      postgresql_read_only:
        type: bool
        default: false
        description: Whether they do.
      postgresql_os_user:
        type: str
        default: postgres
        description: Operating system user of the server.
  try:
    short_description: Validate the new configuration without starting PostgreSQL, and change nothing
    options:
      postgresql_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      postgresql_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      postgresql_files_known:
        type: dict
        default: {}
        description: Checksums of existing files, from the probe. An unchanged configuration is not validated.
      postgresql_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      postgresql_os_user:
        type: str
        default: postgres
        description: Operating system user of the server.
  look_for_locales:
    short_description: Check that the node has or can create the database locales, and change nothing
    options:
      postgresql_locales:
        type: list
        elements: str
        required: true
        description: Names of the locales.
  look_for_tablespaces:
    short_description: Check that PostgreSQL can own the tablespace directories, and change nothing
    options:
      postgresql_tablespaces:
        type: list
        elements: str
        required: true
        description: Paths of the directories.
      postgresql_os_user:
        type: str
        default: postgres
        description: Operating system user of the server.
  make_locales:
    short_description: Create the missing database locales
    options:
      postgresql_locales:
        type: list
        elements: str
        required: true
        description: Names of the locales.
