---
# How the controller reaches the hosts: a key and pinned host keys that the lab
# makes.
ansible_user: debian
ansible_ssh_private_key_file: /var/lib/pgmahout-lab/lab/id_ed25519
ansible_ssh_common_args: "-o UserKnownHostsFile={{ pgmahout_known_hosts_file }}"
pgmahout_known_hosts_file: /var/lib/pgmahout-lab/lab/known_hosts
