---
argument_specs:
  main:
    short_description: Check the cluster with pgmahout verify
    options:
      verify_command:
        type: str
        required: true
        description: The pgmahout binary on the controller.
      verify_facts:
        type: dict
        required: true
        description: Facts by host, in the format of pgmahout's C(--facts).
      verify_in_check_mode:
        type: bool
        default: false
        description: Verify in check mode too. Useful only if the run has no earlier changes to make.
      verify_settle:
        type: int
        default: 30
        description: Seconds for which failed checks are retried. Checks that passed late are reported.
      verify_timeout:
        type: int
        default: 180
        description: Timeout of the verification, in seconds.
