---
# Three hosts that the lab makes of namespaces on this machine (tests/lab/lab
# up).
postgres:
  hosts:
    postgres1:
      ansible_host: 10.0.0.181
      pgmahout_role: primary
    postgres2:
      ansible_host: 10.0.0.182
    postgres3:
      ansible_host: 10.0.0.183
