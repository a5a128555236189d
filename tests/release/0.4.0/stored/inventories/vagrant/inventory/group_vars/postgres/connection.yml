---
# The Vagrantfile puts the machines' key and their host keys there.
ansible_user: vagrant
ansible_ssh_private_key_file: "{{ inventory_dir }}/../../.vagrant/pgmahout/key"
ansible_ssh_common_args: -o 'UserKnownHostsFile="{{ pgmahout_known_hosts_file }}"'
pgmahout_known_hosts_file: "{{ inventory_dir }}/../../.vagrant/pgmahout/known_hosts"
