"""A cluster whose inventory `pgmahout init` has written."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

from failoverlib.cluster import INVENTORY, LEDGER_PASSWORD, NAME, STACK, Cluster, Failed, Node, run
from failoverlib.operations import PGMAHOUT
from lablib.systems import SYSTEM

OF_THE_LAB = """---
ansible_ssh_private_key_file: /var/lib/pgmahout-lab/{name}/id_ed25519
ansible_ssh_common_args: "-o UserKnownHostsFile={{{{ pgmahout_known_hosts_file }}}}"
pgmahout_known_hosts_file: /var/lib/pgmahout-lab/{name}/known_hosts
pgmahout_users: [{{name: ledger, password: {password}}}]
pgmahout_databases: [{{name: ledger, owner: ledger}}]
# The hosts would see the whole machine's memory, and size their pools by it.
pgmahout_memory_mb: 2048
"""
# For a system whose server comes from another release of Debian.
OTHER_SERVER = f"pgmahout_repository: none\npgmahout_postgresql_version: {SYSTEM.postgresql}\n{SYSTEM.settings}"


def open_all_ports(inventory: Path) -> None:
    """The defaults keep clients off a Pgpool-II or a PgBouncer with a known defect. The lab tests those too."""
    of_pgpool = "" if STACK == "patroni" else 'pgmahout_pgpool_networks: ""\n'
    (inventory / "group_vars/postgres/x_ports.yml").write_text(f"pgmahout_pgbouncer: true\n{of_pgpool}", encoding="utf-8")


class InitialCluster(Cluster):
    """Only the lab's keys, the hosts' memory, the ledger's user and database and the given settings are added, and all
    ports are open."""

    def __init__(self, options: Sequence[str] = ("--vip", Cluster.vip), addresses: Sequence[str] = (), settings: str = "") -> None:
        super().__init__(NAME, INVENTORY)
        if addresses:
            self.nodes = tuple(Node(node.name, address, node.number) for node, address in zip(self.nodes, addresses))
        self.ledger_options = ("--encrypted",)
        self.init(PGMAHOUT, "--system", SYSTEM.base.replace("testing", "debian14"), "--stack", STACK, *options)
        self.write("x_accepted", "pgmahout_accept_backups_on_nodes: true\npgmahout_accept_no_alerts: true\n")
        self.write("zz_lab_settings", settings)

    def init(self, program: Path, *options: str) -> None:
        nodes = ",".join(f"{node.name}={node.address}" for node in self.nodes)
        done = run(program, "init", self.inventory, "--nodes", nodes, "--ssh-user", "debian", *options)
        if done.returncode != 0:
            raise Failed(f"init ended with {done.returncode}: {done.stdout}")
        os.environ["ANSIBLE_VAULT_PASSWORD_FILE"] = str(self.inventory / ".vault-password")
        open_all_ports(self.inventory)
        self.write("zz_lab", OF_THE_LAB.format(name=self.name, password=LEDGER_PASSWORD)
                   + (OTHER_SERVER if len(SYSTEM.suites) > 1 else ""))

    def configure(self, more: str = "") -> None:
        self.write("zz_more", more)

    def write(self, name: str, settings: str) -> None:
        """Of two files that have a setting, the one whose name sorts last counts."""
        file = self.inventory / f"group_vars/postgres/{name}.yml"
        file.unlink(missing_ok=True)
        if settings:
            file.write_text(settings, encoding="utf-8")
