---
argument_specs:
  main:
    short_description: An SSH key for the user postgres on each node, valid only for the node agent
    options:
      ssh_trust_home:
        type: str
        required: true
        description: Home directory of the user.
      ssh_trust_command:
        type: str
        required: true
        description: The only command that the keys may run.
      ssh_trust_addresses:
        type: list
        elements: str
        default: []
        description: Addresses from which the keys are accepted, including the virtual IP. If empty, any address.
      ssh_trust_linger:
        type: str
        required: true
        description: The file that exists when lingering is enabled for the user.
      ssh_trust_user:
        type: str
        default: postgres
        description: Operating system user.
      ssh_trust_key_name:
        type: str
        default: id_ed25519_pgmahout
        description: File name of the private key.
      ssh_trust_user_exists:
        type: bool
        default: true
        description: False in check mode on a host without the packages, where the user does not exist yet.
      ssh_trust_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
