---
# required: all connections are encrypted. offered: the client chooses.
# The CA that signs the servers' certificates is in the vault.
pgmahout_tls: required
