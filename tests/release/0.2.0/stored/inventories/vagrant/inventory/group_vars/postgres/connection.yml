---
# The key that every Vagrant box knows; the Vagrantfile leaves it in place
# (insert_key = false) and pins the machines' host keys in the file named here.
ansible_user: vagrant
ansible_ssh_private_key_file: ~/.vagrant.d/insecure_private_key
ansible_ssh_common_args: "-o UserKnownHostsFile={{ pgmahout_known_hosts_file }}"
pgmahout_known_hosts_file: ~/.vagrant.d/pgmahout_known_hosts
