---
argument_specs:
  controller:
    short_description: Check that pgmahout is on the controller
    options:
      tools_command:
        type: str
        default: ""
        description: >-
          Path of the pgmahout binary on the controller. If empty, this tree's build is used, or else the installed one.
  look:
    short_description: Check that the node package exists and can run, and set C(tools_needs) to its dependencies
    options:
      tools_former_vip:
        type: str
        default: ""
        description: The role takes this virtual IP down.
      tools_package:
        type: str
        default: ""
        description: >-
          Path of the .deb or .rpm on the controller. If empty, this tree's build is used, or else the node package
          inside the installed one. Given the controller's package, the role extracts the node package from it.
  main:
    short_description: Install the pgmahout package and the files that all other roles need
    options:
      tools_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      tools_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      tools_os_user:
        type: str
        default: postgres
        description: Operating system user of the servers, which owns the node's state directory.
      tools_ready:
        type: bool
        default: true
        description: False in check mode on a host without the packages, where that user may be missing.
      tools_package:
        type: str
        default: ""
        description: >-
          Path of the .deb or .rpm on the controller. If empty, this tree's build is used, or else the node package
          inside the installed one. Given the controller's package, the role extracts the node package from it.
      tools_installed_version:
        type: str
        default: ""
        description: Version of the pgmahout package on the node; empty if it is not installed.
      tools_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
      tools_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      tools_secure_logging:
        type: bool
        default: true
        description: Hide files that contain secrets, and their diffs, in the output.
  package_only:
    short_description: Install the pgmahout package without changing the rendered files
    options:
      tools_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      tools_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      tools_package:
        type: str
        default: ""
        description: >-
          Path of the .deb or .rpm on the controller. If empty, this tree's build is used, or else the node package
          inside the installed one. Given the controller's package, the role extracts the node package from it.
      tools_installed_version:
        type: str
        default: ""
        description: Version of the pgmahout package on the node; empty if it is not installed.
  files:
    short_description: Copy the files that all other roles need, without the package
    options:
      tools_layout:
        type: dict
        required: true
        description: Paths and service names on this node.
      tools_units:
        type: dict
        required: true
        description: State of the systemd units by name, as the probe reports it.
      tools_files_known:
        type: dict
        default: {}
        description: >-
          Owner, group, mode and checksum of existing files, from the probe. If empty, the role checks the files itself.
      tools_manifest:
        type: list
        elements: dict
        required: true
        no_log: false
        description: The node's files as C(pgmahout render --json) lists them.
      tools_secure_logging:
        type: bool
        default: true
        description: Hide files that contain secrets, and their diffs, in the output.
