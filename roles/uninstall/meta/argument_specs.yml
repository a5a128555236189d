---
argument_specs:
  main:
    short_description: Remove pgmahout, and leave a plain PostgreSQL on the primary
    description:
      - To be played for the whole group C(postgres), after C(look) and the role C(cluster_facts).
    options:
      uninstall_rendered:
        type: dict
        required: true
        description: The output of C(pgmahout render --json).
      uninstall_command:
        type: str
        required: true
        description: The pgmahout binary on the controller.
      uninstall_facts:
        type: dict
        required: true
        description: The machines' facts, as the role C(cluster_facts) collects them.
      uninstall_primary:
        type: str
        required: true
        description: The node whose server stays. Empty if the data are destroyed.
      uninstall_destroys:
        type: bool
        default: false
        description: Delete the data of all nodes too.
  look:
    short_description: Find out whether an earlier run was interrupted
    description:
      - "Result: C(uninstall_begun), and C(uninstall_kept), the primary that the earlier run has chosen."
    options: {}
