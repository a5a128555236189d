"""What runs when the stand-in starts a VM. Each kind takes user, key and address from its settings."""
import base64
import os
import shutil
import signal
import subprocess
from urllib.parse import unquote

import seed
from api_schema import fields
from lablib.lab import Lab

BOOT = """mount -t overlay -o lowerdir=/etc,upperdir=etc,workdir=work overlay /etc
mount -t tmpfs tmpfs /run; mkdir /run/sshd
mount -t tmpfs tmpfs /sys/class; mkdir -p /sys/class/dmi/id; install -m 400 serial /sys/class/dmi/id/product_serial
id "$1" || useradd --no-log-init --no-create-home --home-dir / --password '*' "$1"
echo "$1 ALL=(ALL) NOPASSWD:ALL" >/etc/sudoers.d/cloud; install -m 644 keys /run/keys
shift; exec /usr/sbin/sshd -D -f /dev/null -h "$PWD/host_key" -o AuthorizedKeysFile=/run/keys -o StrictModes=no "$@"
"""


def address_in(config):
    given = fields(config["ipconfig0"])
    return (given.get("ip") or given["ip6"]).partition("/")[0]


def serial_in(config):
    return base64.b64decode(fields(config["smbios1"]).get("serial", "")).decode()


def check_it_can_boot(config):
    assert config["serial0"] == "socket"
    assert not {"user", "network"} & set(fields(config.get("cicustom", "vendor="))), "a snippet replaces the login or the address"
    assert sum("cloudinit" in str(value) for value in config.values()) == 1


class Servers:
    """Each VM is only an sshd with an /etc of its own. Needs tests/apart."""

    def __init__(self, folder):
        self.folder = folder
        self.running = {}
        self.addresses = {}
        self.booted_with = {}  # cloud-init reads the settings at a boot only
        self.options = {}  # for the sshd at an address

    def start(self, vmid, config):
        check_it_can_boot(config)
        self.booted_with[vmid] = dict(config)
        self.run(vmid, address_in(config), config["ciuser"], unquote(config["sshkeys"]), serial_in(config))

    def run(self, vmid, address, user="debian", keys="", serial=""):
        disk = self.folder / str(vmid)
        if not disk.exists():
            for part in ("etc", "work"):
                (disk / part).mkdir(parents=True)
            subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-f", disk / "host_key"], check=True)
        (disk / "keys").write_text(keys + "\n", "utf-8")
        (disk / "serial").write_text(serial + "\n", "utf-8")
        subprocess.run(["ip", "address", "replace", address, "dev", "lo"], check=True)
        self.addresses[vmid] = address
        self.running[vmid] = subprocess.Popen(
            ["unshare", "--mount", "sh", "-ec", BOOT, "boot", user, "-o", f"ListenAddress={address}",
             *self.options.get(address, ())], cwd=disk, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
            start_new_session=True)

    def host_key(self, vmid):
        return (self.folder / f"{vmid}/host_key.pub").read_text("ascii").split()[1]

    def stop(self, vmid):
        if process := self.running.pop(vmid, None):
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()
            subprocess.run(["ip", "address", "flush", "dev", "lo", "to", self.addresses[vmid]], check=True)

    def destroy(self, vmid):
        self.stop(vmid)
        shutil.rmtree(self.folder / str(vmid), ignore_errors=True)


# A container has no SMBIOS. Of /sys/class, Ansible needs the network devices.
SHOW_SERIAL = """mkdir -p /run/class/net /run/class/dmi/id; mount --bind /sys/class/net /run/class/net
(umask 377; echo "$0" >/run/class/dmi/id/product_serial); mount --rbind /run/class /sys/class"""


class CloudHosts:
    """Each VM is a host of the lab's cloud image, which knows only what its seed says."""

    def __init__(self, cluster, after_first_boot):
        self.cluster, self.after_first_boot = cluster, after_first_boot
        self.names = {}

    def start(self, vmid, config):
        check_it_can_boot(config)
        name, first = config["name"], vmid not in self.names
        self.names[vmid] = name
        seed.write(Lab(self.cluster.name).seed(self.cluster.node(name)), config)
        self.cluster.lab("renew" if first else "boot", name)
        if first:
            self.after_first_boot(name)
        self.cluster.on(name, "sh", "-ec", SHOW_SERIAL, serial_in(config))

    def stop(self, vmid):
        self.cluster.lab("kill", self.names[vmid])

    def destroy(self, vmid):
        self.stop(vmid)
        del self.names[vmid]
