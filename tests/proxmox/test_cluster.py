"""From no machines to a verified cluster. The stand-in for Proxmox starts hosts of the lab as its VMs."""
import os
import re
import shutil

import pytest
from datacenter import Datacenter
from failoverlib import kinds
from failoverlib.cluster import ROOT, run
from guests import LabHosts
from lablib.lab import Lab
from owner import PGMAHOUT, Owner, listening_in
from stand_in import TOKEN, new_certificate


@pytest.fixture
def owner(here, request):
    os.environ["PGMAHOUT_LAB_SYSTEM"] = request.param
    with kinds.standing(kinds.Kind(lambda: kinds.addresses_only(hosts=4))) as cluster:
        cluster.lab("kill", *cluster.names)
        with listening_in(Lab(cluster.name).lan, Datacenter(LabHosts(cluster)), new_certificate(here / "pve.pem")) as proxmox:
            yield Owner(cluster, here, proxmox)
    assert proxmox.mistakes == []


@pytest.mark.parametrize("owner", ["debian12"], indirect=True)
def test_init_and_bootstrap_then_a_lost_vm_is_replaced_and_one_added(owner):
    proxmox = owner.proxmox
    owner.inits("debian12")
    owner.configure()
    (owner.mine / "group_vars/postgres/monitoring.yml").unlink()  # two processors cannot carry four of each
    owner.type(PGMAHOUT, "machines", "create", "--yes")
    owner.type(PGMAHOUT, "bootstrap", "--yes")
    owner.has_vms("pve1", "pve2", "pve3")

    owner.cluster.sql("postgres1", "CREATE TABLE kept AS SELECT 7")
    proxmox.datacenter.lose(102)
    owner.type("ansible-playbook", "playbooks/replace_node.yml", "-e", "node=postgres3")
    owner.has_vms("pve1", "pve2", "pve3")

    with (owner.mine / "hosts.yml").open("a", encoding="utf-8") as hosts:
        hosts.write("    postgres4: {ansible_host: 10.0.0.184, pgmahout_node_id: 3}\n")
    owner.type("ansible-playbook", "playbooks/add_node.yml", "-e", "node=postgres4")
    owner.has_vms("pve1", "pve2", "pve3", "pve1")
    assert [owner.cluster.sql(name, "TABLE kept") for name in ("postgres3", "postgres4")] == ["7", "7"]
    owner.cluster.show_kind()

    owner.type(PGMAHOUT, "machines", "destroy", "--confirm", "pgmahout")
    assert not proxmox.datacenter.vms and not (owner.home / "known_hosts").read_text("ascii")


@pytest.mark.parametrize("owner", ["debian13"], indirect=True)
def test_the_reference_inventory_by_the_playbook(owner):
    shutil.copytree(ROOT / "inventories/proxmox", owner.mine)
    filled = {"proxmox_url": owner.proxmox.url, "proxmox_fingerprint": owner.proxmox.certificates[0].fingerprint,
              "proxmox_token": TOKEN}
    example, vault = (owner.mine / "group_vars/postgres" / name for name in ("vault.yml.example", "vault.yml"))
    vault.write_text(re.sub(r'^pgmahout_(\w+): ""', lambda line: f'pgmahout_{line[1]}: "{filled.get(line[1], os.urandom(16).hex())}"',
                            example.read_text("utf-8"), flags=re.M), "utf-8")
    (owner.mine / ".vault-password").write_text("of the vault\n", "ascii")
    assert run("ansible-vault", "encrypt", "--vault-password-file", owner.mine / ".vault-password", vault).returncode == 0
    owner.configure(pgmahout_repository="distribution", pgmahout_pgpool_version="4.6")  # the lab has no pgdg
    owner.type("ansible-playbook", "playbooks/proxmox.yml")
    owner.has_vms("pve1", "pve2", "pve3")
    owner.proxmox.writes.clear()
    assert set(re.findall(r"changed=(\d+)", owner.type("ansible-playbook", "playbooks/proxmox.yml"))) == {"0"}
    assert owner.proxmox.writes == []
