---
# A user with passwordless sudo. Log in to each host once with
# ssh, or fill ~/.ssh/known_hosts from your own records: unknown host keys
# are refused.
ansible_user: root
