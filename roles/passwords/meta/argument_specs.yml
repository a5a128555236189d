---
argument_specs:
  main:
    short_description: Change the passwords of a running cluster on all nodes at once
    description:
      - The primary gets the new passwords in one transaction. Each node switches its password files when its own server
        has replayed that, and reloads Pgpool-II. If no password has changed, the role does nothing.
    options:
      passwords_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      passwords_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      passwords_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      passwords_users:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The database roles with their passwords.
      passwords_primary:
        type: str
        required: true
        description: Host whose server is the primary.
      passwords_os_user:
        type: str
        default: postgres
        description: Operating system user that runs PostgreSQL.
      passwords_directory:
        type: path
        default: /run/pgmahout-passwords
        description: Staging directory for the new files, readable by root only.
      passwords_secure_logging:
        type: bool
        default: true
        description: Hide output that may contain secrets.
