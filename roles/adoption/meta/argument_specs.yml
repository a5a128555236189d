---
argument_specs:
  prepare:
    short_description: >-
      Give the cluster's roles access to a running server, and prepare the other machines as its standbys
    options:
      adoption_host:
        type: str
        required: true
        description: Host of the server to adopt.
      adoption_standbys:
        type: list
        elements: str
        default: []
        description: Hosts with existing standbys of that server, which are adopted too and restart before it.
      adoption_address:
        type: str
        required: true
        description: Address from which the other nodes clone that server.
      adoption_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      adoption_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      adoption_addresses:
        type: list
        elements: str
        required: true
        description: Addresses from which the cluster's database roles may connect.
      adoption_manifest:
        type: list
        elements: dict
        default: []
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      adoption_os_user:
        type: str
        default: postgres
        description: Operating system user that runs PostgreSQL.
  take_over:
    short_description: Restart the server once with the cluster's files, after confirmation
    options:
      adoption_host:
        type: str
        required: true
        description: Host of the server to adopt.
      adoption_standbys:
        type: list
        elements: str
        default: []
        description: Hosts with existing standbys of that server, which are adopted too and restart before it.
      adoption_address:
        type: str
        required: true
        description: Address from which the other nodes clone that server.
      adoption_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      adoption_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      adoption_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      adoption_restart:
        type: bool
        default: false
        description: Restart the server without asking for confirmation.
      adoption_os_user:
        type: str
        default: postgres
        description: Operating system user that runs PostgreSQL.
      adoption_secure_logging:
        type: bool
        default: true
        description: Hide output that may contain secrets.
