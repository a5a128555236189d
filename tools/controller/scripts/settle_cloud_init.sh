#!/bin/sh
# Runs as root on a new VM. Waits for its first boot to end, and makes its host keys last.
set -eu
# Its exit status also reports mere warnings. The preflight checks judge the machine.
cloud-init status --wait >/dev/null 2>&1 || :
# cloud-init would replace the keys whenever the VM's name, address or DNS server changes.
mkdir -p /etc/cloud/cloud.cfg.d
echo 'ssh_deletekeys: false' >/etc/cloud/cloud.cfg.d/90-pgmahout.cfg
sync --file-system /etc/cloud /etc/ssh
