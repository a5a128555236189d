---
argument_specs:
  prepare:
    short_description: Let the cluster's roles in to a server in use, and see that other machines can be its standbys
    options:
      adoption_host:
        type: str
        required: true
        description: Host whose server is taken over.
      adoption_standbys:
        type: list
        elements: str
        default: []
        description: Hosts whose standbys of it are taken over too.
      adoption_address:
        type: str
        required: true
        description: Its address, by which the others copy it.
      adoption_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      adoption_layout:
        type: dict
        required: true
        description: Where things are on this node.
      adoption_addresses:
        type: list
        elements: str
        required: true
        description: From where the cluster's own roles are let in.
      adoption_os_user:
        type: str
        default: postgres
        description: Operating system user who runs PostgreSQL.
  take_over:
    short_description: Restart the server once with the cluster's files, after a question
    options:
      adoption_host:
        type: str
        required: true
        description: Host whose server is taken over.
      adoption_standbys:
        type: list
        elements: str
        default: []
        description: Hosts whose standbys of it are taken over too.
      adoption_address:
        type: str
        required: true
        description: Its address, by which the others copy it.
      adoption_cluster:
        type: dict
        required: true
        description: The cluster's description as pgmahout renders it.
      adoption_layout:
        type: dict
        required: true
        description: Where things are on this node.
      adoption_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      adoption_restart:
        type: bool
        default: false
        description: Whether the server may be restarted without a question.
      adoption_os_user:
        type: str
        default: postgres
        description: Operating system user who runs PostgreSQL.
      adoption_secure_logging:
        type: bool
        default: true
        description: Hide what may hold secrets from the output.
