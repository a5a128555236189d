---
# A user who may use sudo. For machines that pgmahout has not made, fill
# ~/.ssh/known_hosts first: unknown host keys are refused.
ansible_user: debian
