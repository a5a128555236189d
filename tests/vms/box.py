"""A Vagrant box in place of Debian's: the lab's base image with a kernel, and the cluster's packages installed.

Under emulation apt would need a quarter of an hour for them on each machine. `python3 tests/vms/box.py` builds it.
"""
import hashlib
import shutil
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))

from lablib import images  # noqa: E402
from lablib.shell import run  # noqa: E402

SYSTEM = "debian12-vm"
FOR_BOOT = ("linux-image-cloud-amd64", "udev", "ifupdown", "isc-dhcp-client", "e2fsprogs", "chrony", "strace")
SERVICES = ("pgpool2", "haproxy", "prometheus", "prometheus-alertmanager", "prometheus-node-exporter",
            "prometheus-postgres-exporter")
OTHERS = ("postgresql-15", "postgresql-15-pgpool2", "python3-psycopg2", "iputils-arping", "iputils-ping", "nftables",
          "libssh-4", "libmicrohttpd12", "libcurl4", "locales", "tzdata", "pgbackrest")
FILES = {
    "etc/sudoers.d/vagrant": "vagrant ALL=(ALL) NOPASSWD:ALL\n",
    "var/lib/systemd/linger/vagrant": "",  # else each login starts a systemd
    "etc/network/interfaces.d/eth0": "auto eth0\niface eth0 inet dhcp\n",
    "etc/hosts": "127.0.0.1 localhost\n",
    "etc/hostname": "box\n",
    "etc/fstab": "/dev/vda / ext4 defaults 0 1\n",
    "etc/systemd/system/ssh.service.d/key.conf":
        "[Service]\nExecStartPre=\nExecStartPre=sh -c \"cd /etc/ssh; test -s ssh_host_ed25519_key || "
        "ssh-keygen -qt ed25519 -N '' -f ssh_host_ed25519_key\"\n"}
# The box has no boot loader. With norandmaps QEMU can use the code again that it has translated.
VAGRANTFILE = """Vagrant.configure("2") do |config|
  config.vm.provider "libvirt" do |libvirt|
    libvirt.disk_driver cache: "none"
    libvirt.kernel = "#{__dir__}/vmlinuz"
    libvirt.initrd = "#{__dir__}/initrd"
    libvirt.cmd_line = "root=/dev/vda rw net.ifnames=0 mitigations=off norandmaps tsc=reliable quiet"
  end
end
"""


def write(path, text, mode=0o644):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, "utf-8")
    path.chmod(mode)


def install(root, packages):
    """As the role packages would: nothing starts, and PostgreSQL makes no cluster."""
    run(["cp", "-aT", packages, root / "srv/packages"])
    write(root / "usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755)
    write(root / "etc/postgresql-common/createcluster.d/box.conf", "create_main_cluster = false\n")
    write(root / "etc/initramfs-tools/conf.d/box", "MODULES=list\n")
    write(root / "usr/share/initramfs-tools/modules.d/box", "virtio_pci\nvirtio_blk\next4\n")
    run(["unshare", "--mount", "--pid", "--fork", "chroot", root, "sh", "-ec",
         'mount -t proc proc /proc; apt-get -q update; '
         'DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends "$@"',
         "install", *FOR_BOOT, *SERVICES, *OTHERS])
    run(["systemctl", f"--root={root}", "disable", *SERVICES])
    run(["systemctl", f"--root={root}", "mask", "e2scrub_reap.service", "apt-daily.timer", "apt-daily-upgrade.timer"])
    (root / "usr/sbin/policy-rc.d").unlink()
    (root / "var/lib/dbus/machine-id").unlink()  # systemd would give it to every machine
    (root / "etc/dpkg/dpkg.cfg.d/lab").unlink()  # here dpkg's fsync counts


def let_vagrant_in(root):
    run(["chroot", root, "useradd", "-ms", "/bin/bash", "vagrant"])
    key = next(Path("/usr/share/rubygems-integration/all/gems").glob("vagrant-2*/keys/vagrant.pub"))
    write(root / "home/vagrant/.ssh/authorized_keys", key.read_text("utf-8"))
    for name, text in FILES.items():
        write(root / name, text)


def ready():
    """Returns the box's directory."""
    parts = images.ready(SYSTEM)
    recipe = hashlib.sha256(Path(__file__).read_bytes() + parts.packages.name.encode()).hexdigest()[:12]
    box = images.CACHE_ROOT / f"box-{recipe}"
    if box.is_dir():
        return box
    draft = images.CACHE_ROOT / "box-draft"
    run(["rm", "-rf", "--one-file-system", *images.CACHE_ROOT.glob("box-*")])
    root = draft / "root"
    draft.mkdir()
    run(["cp", "-a", parts.base, root])
    install(root, parts.packages)
    let_vagrant_in(root)
    shutil.copy(next(root.glob("boot/vmlinuz-*")), draft / "vmlinuz")
    shutil.copy(next(root.glob("boot/initrd.img-*")), draft / "initrd")
    run(["mkfs.ext4", "-qd", root, draft / "raw", "20G"])
    run(["qemu-img", "convert", "-O", "qcow2", draft / "raw", draft / "box.img"])
    run(["rm", "-rf", "--one-file-system", root, draft / "raw"])
    write(draft / "metadata.json", '{"provider": "libvirt", "format": "qcow2", "virtual_size": 20}')
    write(draft / "Vagrantfile", VAGRANTFILE)
    return draft.rename(box)


if __name__ == "__main__":
    print(ready())
