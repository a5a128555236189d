---
argument_specs:
  main:
    short_description: Gather facts and render every node's files from the inventory
    description:
      - Gathers the facts that are needed, lets pgmahout check the inventory and render every node's files on the
        controller, and keeps the result in memory only.
      - "Result: C(cluster_facts_result.msg) (what C(pgmahout render --json) printed), C(cluster_facts_binary)."
    options:
      cluster_facts_command:
        type: str
        default: ""
        description: >-
          Path of the pgmahout binary on the controller. If empty, this tree's build is used, or else the installed one.
      cluster_facts_secure_logging:
        type: bool
        default: true
        description: Hide secrets in the output and the logs.
      cluster_facts_ansible_minimum:
        type: str
        default: "2.14"
        description: Oldest ansible-core that is accepted.
      cluster_facts_ansible_below:
        type: str
        default: "2.22"
        description: First ansible-core that gets a warning.
