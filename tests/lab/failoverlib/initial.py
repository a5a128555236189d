"""A cluster whose inventory `pgmahout init` has written."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from failoverlib import lab, watch
from failoverlib.cluster import LAB, LEDGER_PASSWORD, ROOT, STACK, Cluster, Failed, Node, run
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


def open_all_ports(inventory: Path) -> None:
    """`init` keeps clients off a Pgpool-II or a PgBouncer with a known defect. The lab tests those too."""
    ports = inventory / "group_vars/postgres/ports.yml"
    ports.write_text(ports.read_text(encoding="utf-8").replace("\npgmahout_pgpool_networks: none", "")
                     .replace("pgmahout_pgbouncer: false", "pgmahout_pgbouncer: true"), encoding="utf-8")


class InitialCluster(Cluster):
    """Only the lab's keys, the hosts' memory and the ledger's user and database are added, and all ports are open. The
    inventory stays in the build directory, so that a kept lab can be used again."""

    def __init__(self, name: str, options: Sequence[str] = ("--vip", Cluster.vip), addresses: Sequence[str] = (),
                 reuse: bool = False) -> None:
        super().__init__(name, ROOT / "build/inventories" / name)
        if addresses:
            self.nodes = tuple(Node(node.name, address, node.number) for node, address in zip(self.nodes, addresses))
        self.ledger_options = ("--encrypted",)
        if not reuse:
            self._write(options)
        os.environ["ANSIBLE_VAULT_PASSWORD_FILE"] = str(self.inventory / ".vault-password")
        self.configure()

    def _write(self, options: Sequence[str]) -> None:
        shutil.rmtree(self.inventory, ignore_errors=True)
        self.inventory.parent.mkdir(exist_ok=True)
        nodes = ",".join(f"{node.name}={node.address}" for node in self.nodes)
        done = run(PGMAHOUT, "init", self.inventory, "--nodes", nodes, "--system", SYSTEM.base, "--stack", STACK,
                   "--ssh-user", "debian", *options)
        if done.returncode != 0:
            raise Failed(f"init ended with {done.returncode}: {done.stdout}")
        open_all_ports(self.inventory)

    def configure(self, more: str = "") -> None:
        (self.inventory / "group_vars/postgres/zz_lab.yml").write_text(
            OF_THE_LAB.format(name=self.name, password=LEDGER_PASSWORD) + more, encoding="utf-8")

    def forget_changes(self) -> None:
        """The brake then does not hold the next failover back for the sake of earlier ones."""
        self.everywhere(lambda host: self.on(host, "rm", "-f", "/run/postgresql/.pgmahout-changes"))


@contextmanager
def standing(cluster: InitialCluster, *, keep: bool, reuse: bool,
             before_site: Callable[[], object] = lambda: None) -> Iterator[InitialCluster]:
    """Bare hosts become that cluster, with the ledger's tables. A lab that is reused is taken as it is."""
    try:
        if not reuse:
            run(LAB, "down", "--name", cluster.name)
            cluster.lab("up", "-i", cluster.inventory, seconds=1200)
        before_site()
        if not reuse:
            lab.play_site(cluster)
            watch.make_tables(cluster)
        yield cluster
    finally:
        if not keep:
            run(LAB, "down", "--name", cluster.name)
