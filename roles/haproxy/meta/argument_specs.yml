---
argument_specs:
  main:
    short_description: HAProxy on every node, routing clients to the primary or to a standby
    description:
      - Runs HAProxy as a separate service, beside any other HAProxy on the host. A reload keeps all sessions.
    options:
      haproxy_wanted:
        type: bool
        required: true
        description: Whether HAProxy is enabled. If false, a service that an earlier run started is stopped.
      haproxy_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      haproxy_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      haproxy_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      haproxy_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
      haproxy_ready:
        type: bool
        default: true
        description: False in check mode on a host without the package.
