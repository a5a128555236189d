"""From no machines to a cluster of four. The stand-in for Proxmox starts hosts that are as cloud images are:
cloud-init, netplan, unattended upgrades, sudo-rs and Rust's coreutils.
"""
import json
import threading
import time

import pytest
import seed
from datacenter import Datacenter
from failoverlib import kinds, trial, watch
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, run, wait_for
from guests import CloudHosts
from lablib import disk, images
from lablib.cloud_image import DEVICE
from lablib.lab import Lab
from lablib.systems import CHOSEN, SYSTEM
from owner import PGMAHOUT, Owner, listening_in
from stand_in import new_certificate
from updates import LINGER, Updates

pytestmark = pytest.mark.cluster(kinds.Kind(lambda: kinds.addresses_only(hosts=4)))
SETTINGS = {"pgmahout_users": [{"name": "ledger", "password": LEDGER_PASSWORD}], "pgmahout_memory_mb": 2048,
            "pgmahout_databases": [{"name": "ledger", "owner": "ledger"}], "pgmahout_pgpool_networks": "10.0.0.0/24",
            "pgmahout_pgbouncer": True}
# An administrator takes the network over from cloud-init. The device then keeps the kernel's name.
OWN_NETWORK = f"""echo 'network: {{config: disabled}}' >/etc/cloud/cloud.cfg.d/99-own-network.cfg
sed -i '/set-name:/d; /match:/d; /macaddress:/d; s/eth0:/{DEVICE}:/' /etc/netplan/50-cloud-init.yaml"""


def package(name):
    return next(images.fetched(CHOSEN, images.ready(CHOSEN).base, [name]).glob(f"{name}_*.deb"))


@pytest.fixture(scope="module")
def updates(cluster):
    assert SYSTEM.is_cloud, "this needs PGMAHOUT_LAB_SYSTEM=debian13-cloud"
    disk.prepare(Lab(cluster.name))
    return Updates(cluster)


@pytest.fixture(scope="module")
def owner(cluster, updates, tmp_path_factory):
    home = tmp_path_factory.mktemp("owner")
    cluster.ledger_options = ("--encrypted",)
    datacenter = Datacenter(CloudHosts(cluster, after_first_boot=updates.begin_on))
    with listening_in(Lab(cluster.name).lan, datacenter, new_certificate(home / "pve.pem")) as proxmox:
        yield Owner(cluster, home, proxmox)
    assert proxmox.mistakes == []


def plays(cluster, scenario, folder):
    trial.settle(cluster, "")
    cluster.forget_changes()
    outcome = trial.play(cluster, scenario.__name__, scenario, folder / "ledger")
    print(trial.told(outcome.figures))
    assert not outcome.wrong


def started(cluster, host, unit):
    return cluster.on(host, "systemctl", "show", "-P", "InvocationID", unit)


def test_the_playbook_waits_for_the_first_unattended_upgrade(owner, cluster, updates):
    updates.publish(package("libssl3t64"), "first", LINGER)
    owner.inits("debian13", "--stack", cluster.stack)
    owner.configure(**SETTINGS)
    (owner.mine / "group_vars/postgres/monitoring.yml").unlink()  # two processors cannot carry four of each
    held, log = [], owner.home / "ansible.log"

    def end_the_upgrade_late():
        wait_for(lambda: log.exists() and "Look for half-installed packages" in log.read_text("utf-8"), 2 * HANGS)
        time.sleep(20)
        held.extend(cluster.everywhere(lambda host: "libssl3t64" in cluster.on(host, "dpkg", "--audit")))
        updates.let_go_on()

    threading.Thread(target=end_the_upgrade_late, daemon=True).start()
    owner.type(PGMAHOUT, "machines", "create", "--yes")
    owner.type("env", f"ANSIBLE_LOG_PATH={log}", "ansible-playbook", "playbooks/proxmox.yml")
    assert held == [True] * 4
    owner.has_vms("pve1", "pve2", "pve3", "pve1")
    watch.make_tables(cluster)
    for host in cluster.names:
        assert json.loads(cluster.on(host, "sh", "-c", "cloud-init status --format json || :"))["datasource"] == "nocloud"
        assert cluster.on(host, "dpkg-query", "-W", "-f", "${Version}", "libssl3t64").endswith("+first")
        assert "sudo-rs" in cluster.on(host, "sudo", "--version")
        assert "GNU" not in cluster.on(host, "date", "--version")
        assert seed.NAME_SERVER in cluster.on(host, "resolvectl", "dns", "eth0")


def test_the_network_is_reconfigured_under_load(owner, cluster, tmp_path):
    def netplan_apply(each):
        for host in dict.fromkeys([*cluster.holders(), each.primary]):
            each.fault(f"netplan apply on {host}", lambda: cluster.on(
                host, "sh", "-ec", "netplan set ethernets.eth0.nameservers.search=[example.org]; netplan apply", seconds=HANGS))
            each.wait_for_writes()
            assert "example.org" in cluster.on(host, "resolvectl", "domain", "eth0")
            each.fault(f"networkd reconfigures {host}", lambda: cluster.on(host, "networkctl", "reconfigure", "eth0"))
            each.wait_for_writes()

    before = cluster.primary()
    plays(cluster, netplan_apply, tmp_path)
    assert cluster.primary() == before


def test_an_unattended_upgrade_on_all_hosts_restarts_networkd_but_not_the_cluster(owner, cluster, updates, tmp_path):
    updates.publish(package("libssl3t64"), "second")
    server = f"postgresql-{SYSTEM.postgresql}"
    updates.publish(next(images.ready(CHOSEN).packages.glob(f"{server}_*.deb")), "second")
    ours = [cluster.unit, "pgmahout-guard", "pgmahout-proxy", "pgmahout-etcd" if cluster.stack == "patroni" else "pgpool2"]
    before = {(host, unit): started(cluster, host, unit) for host in cluster.names for unit in (*ours, "systemd-networkd")}
    assert all(before.values())

    def unattended_upgrade(each):
        each.fault("unattended upgrades", lambda: cluster.everywhere(updates.begin_on))
        cluster.everywhere(updates.wait_for_end)
        each.wait_for_writes()

    plays(cluster, unattended_upgrade, tmp_path)
    assert {key for key, value in before.items() if started(cluster, *key) != value} == {(host, "systemd-networkd") for host in cluster.names}
    for host in cluster.names:
        versions = cluster.on(host, "dpkg-query", "-W", "-f", "${Version} ", "libssl3t64", server).split()
        assert [version.endswith("+second") for version in versions] == [True, False]


def test_a_reboot_makes_new_instances(owner, cluster):
    """Another name server in Proxmox gives a new instance ID. The pinned host keys must outlast that."""
    for vm in owner.proxmox.datacenter.vms.values():
        seed.write(Lab(cluster.name).seed(cluster.node(vm.config["name"])), vm.config | {"nameserver": "10.0.0.2"})
    host = cluster.others(cluster.primary())[0]
    owner.type(PGMAHOUT, "reboot", host, "--yes")
    assert len(cluster.on(host, "ls", "/var/lib/cloud/instances").split()) == 2


def test_a_failover_moves_the_virtual_ip_to_a_renamed_device(owner, cluster, tmp_path):
    """A container keeps its devices through a reboot, so the power is cut."""
    def power_loss(each):
        each.power_off(each.primary)
        each.wait_for_writes()
        (holder,) = cluster.holders(each.standbys)
        assert cluster.vip in cluster.on(holder, "ip", "address", "show", "dev", DEVICE)
        each.boot(each.primary)

    cluster.everywhere(lambda host: cluster.on(host, "sh", "-ec", OWN_NETWORK))
    cluster.lab("kill", *cluster.names)
    cluster.lab("boot", *cluster.names)
    trial.settle(cluster, "")
    before = cluster.primary()
    cluster.move_address(before)
    assert wait_for(lambda: cluster.holders() == [before], HANGS)
    plays(cluster, power_loss, tmp_path)
    assert cluster.primary() != before
    assert wait_for(lambda: "a failover would work now" in run(*owner.argv(PGMAHOUT, "status")).stdout, HANGS)


def test_the_machines_are_destroyed(owner):
    owner.type(PGMAHOUT, "machines", "destroy", "--confirm", "pgmahout")
    assert not owner.proxmox.datacenter.vms and not (owner.home / "known_hosts").read_text("ascii")
