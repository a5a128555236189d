"""One VM of the stand-in boots under QEMU's emulation, from a cloud image and a seed drive."""
import subprocess

import pytest
from datacenter import Datacenter
from emulated import EmulatedVms

pytestmark = pytest.mark.apart


@pytest.fixture
def datacenter(here):
    vms = EmulatedVms(here)
    yield Datacenter(vms)
    for vmid in list(vms.running):
        vms.stop(vmid)
        print(vms.console(vmid).read_text("utf-8", "replace")[-3000:])


def test_it_boots_from_its_seed_grows_its_disk_and_is_proven(user, datacenter):
    user.patience = 1200
    user.configure(cores=1, memory_mb=1024, disk_gb=20)
    address = user.hosts["postgres1"]["ansible_host"]

    def ask(command):
        return subprocess.run(["ssh", "-F", "none", "-i", user.home / "key", "-o", f'UserKnownHostsFile="{user.known_hosts}"',
                               "-o", "StrictHostKeyChecking=yes", "-o", "BatchMode=yes", "-o", "ConnectionAttempts=300",
                               f"debian@{address}", command], text=True, stdout=subprocess.PIPE, check=True, timeout=600).stdout.strip()

    print(user.creates("--node", "postgres1"))
    ((vmid, vm),) = datacenter.vms.items()
    assert vm.config["protection"] == 1
    assert "DataSourceNoCloud [seed=/dev/sr0]" in ask("cat /run/cloud-init/result.json")
    assert ask("hostname") == "postgres1"
    assert 19 << 30 < int(ask("findmnt --bytes --noheadings --output SIZE /")) <= 20 << 30
    assert address in ask("ip address show dev eth0")

    # A power cut right after the first boot, and a change that makes it a new instance: the pinned key still holds.
    datacenter.guests.stop(vmid)
    vm.running, vm.config["nameserver"] = False, f"{user.net}.53"
    print(user.creates("--node", "postgres1"))
    assert len(ask("sudo cloud-init status --wait >/dev/null; ls /var/lib/cloud/instances").split()) == 2
