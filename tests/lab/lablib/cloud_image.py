"""What turns the base image into one like the newest Ubuntu's cloud image, from Debian's packages."""

from __future__ import annotations

from pathlib import Path

from lablib.shell import run

PACKAGES = ("cloud-init", "cloud-guest-utils", "netplan.io", "systemd-resolved", "unattended-upgrades", "needrestart",
            "sudo-rs/forky", "rust-coreutils")
# The device's name until cloud-init renames it.
DEVICE = "ens18"
SEED = "/var/lib/cloud/seed/nocloud"
FILES = {
    # Any other source would ask a metadata address.
    "etc/cloud/cloud.cfg.d/99-lab.cfg": "datasource_list: [NoCloud]\napt: {preserve_sources_list: true}\n"
                                        "system_info: {network: {renderers: [netplan], activators: [netplan]}}\n",
    "etc/apt/apt.conf.d/20auto-upgrades": 'APT::Periodic::Update-Package-Lists "1";\nAPT::Periodic::Unattended-Upgrade "1";\n',
    "etc/apt/apt.conf.d/51lab": 'Unattended-Upgrade::Origins-Pattern { "origin=lab"; };\n',
    "etc/needrestart/conf.d/lab.conf": "$nrconf{restart} = 'a';\n",
    # netplan asks for the card's permanent address, and a veth has none.
    "etc/systemd/network/10-netplan-eth0.network.d/lab.conf": "[Match]\nPermanentMACAddress=\n"}
# A container has no udev daemon, which `netplan apply` would tell of the change.
UDEVADM = '#!/bin/sh\nsystemd-detect-virt --quiet --container || exec /usr/bin/udevadm "$@"\n'
# Ubuntu 26.04 keeps GNU's for these.
OF_GNU = ("cp", "mv", "rm")


def finish(root: Path) -> None:
    for name, text in FILES.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="ascii")
    (root / "usr/local/bin/udevadm").write_text(UDEVADM, encoding="ascii")
    (root / "usr/local/bin/udevadm").chmod(0o755)
    (root / "etc/ssh/sshd_config.d/lab.conf").unlink()
    run(["chroot", root, "passwd", "--delete", "--lock", "root"])
    run(["systemctl", f"--root={root}", "enable", "systemd-networkd", "systemd-resolved"])
    _link(root, "etc/resolv.conf", "/run/systemd/resolve/stub-resolv.conf")
    _link(root, "usr/bin/sudo", "/usr/bin/sudo-rs")
    _link(root, "usr/sbin/visudo", "/usr/bin/visudo-rs")
    of_coreutils = run(["chroot", root, "dpkg-query", "--listfiles", "coreutils"]).stdout.split()
    for program in (root / "usr/lib/cargo/bin/coreutils").iterdir():
        if program.name not in OF_GNU and f"/usr/bin/{program.name}" in of_coreutils:
            _link(root, f"usr/bin/{program.name}", f"/{program.relative_to(root)}")


def _link(root: Path, name: str, target: str) -> None:
    (root / name).unlink(missing_ok=True)
    (root / name).symlink_to(target)
