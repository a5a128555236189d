---
# The VMs that pgmahout makes once vault.yml names a Proxmox and its token.
pgmahout_proxmox_image: https://cloud.debian.org/images/cloud/trixie/latest/debian-13-genericcloud-amd64.qcow2
pgmahout_proxmox_pool: pgmahout
pgmahout_proxmox_storage: local-lvm
pgmahout_proxmox_bridge: vmbr0
pgmahout_proxmox_gateway: 10.0.0.1
pgmahout_proxmox_cores: 2
pgmahout_proxmox_memory_mb: 4096
pgmahout_proxmox_disk_gb: 40
