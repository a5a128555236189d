---
argument_specs:
  main:
    short_description: Give the nodes the files of a second major version of PostgreSQL
    description:
      - C(pgmahout upgrade prepare) runs it. The running servers and their files stay as they are.
    options:
      upgrade_record:
        type: dict
        required: true
        description: The versions and the new directories.
      upgrade_host:
        type: dict
        required: true
        no_log: true
        description: This host as C(pgmahout render --json) describes it.
      upgrade_new_host:
        type: dict
        required: true
        no_log: true
        description: The same with the new version.
      upgrade_old_data_directory:
        type: str
        required: true
        description: The data directory of the version that serves.
  render:
    short_description: Render the nodes' files for the new version
    description:
      - The result is C(upgrade_result.msg).
    options:
      upgrade_record:
        type: dict
        required: true
        description: The versions and the new directories.
      upgrade_command:
        type: str
        required: true
        description: The pgmahout command on the controller.
      upgrade_machines:
        type: dict
        required: true
        no_log: true
        description: The nodes' facts and settings.
