"""A cluster in the lab: its inventory, and access to its hosts."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from failoverlib import shown
from lablib import cgroups, hosts as lab_hosts
from lablib.errors import LabError
from lablib.lab import Lab, need
from lablib.systems import SYSTEM

ROOT = Path(__file__).resolve().parents[3]
LAB = ROOT / "tests/lab/lab"
LEDGER = ROOT / "tests/lab/ledger"
REFERENCE = ROOT / "tests/lab/reference"
# Of the lab in which the suites run, one at a time. The inventory's parent directory is theirs too.
NAME = "tests"
INVENTORY = ROOT / "build/lab" / NAME
LEDGER_PASSWORD = "Ledger-of-the-lab-1"
# Seconds to wait for a condition: on any machine, only a hang takes this long.
HANGS = 300.0
STACK = os.environ.get("PGMAHOUT_LAB_STACK", "pgpool")
TLS = "/etc/pgmahout/tls"
AS_POSTGRES = ("sudo", "-u", "postgres", "-H", "--")


class Failed(Exception):
    """A failed test, with a message for people."""


def run(*command: str | Path, seconds: float = 600) -> subprocess.CompletedProcess[str]:
    """Runs a command, with stdout and stderr merged; a timeout gives exit code 124."""
    words = [str(word) for word in command]
    try:
        done = subprocess.run(words, cwd=ROOT, text=True, timeout=seconds, check=False,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    except subprocess.TimeoutExpired:
        return subprocess.CompletedProcess(words, 124, f"no end after {seconds:.0f} s")
    if done.returncode == 0:
        shown.note_success(words)
    return done


def wait_for(truth: Callable[[], bool], seconds: float, pause: float = 0.5) -> bool:
    """Whether it became true in time."""
    until = time.monotonic() + seconds
    while not truth():
        if time.monotonic() > until:
            return False
        time.sleep(pause)
    return True


def understood(text: str) -> dict | None:
    """A line of JSON, or nothing when it is torn."""
    try:
        return json.loads(text)
    except json.JSONDecodeError:
        return None


@dataclass(frozen=True)
class Node:
    """One host, with its number in Pgpool-II."""

    name: str
    address: str
    number: int


class Cluster:
    """The reference inventory under a name of its own, with the ledger's user and database, and
    with as many hosts as are wanted."""

    vip = "10.0.0.180"
    has_vip = True  # if not, `vip` is where the clients connect

    def __init__(self, name: str, inventory: Path, hosts: int = 3) -> None:
        self.name = name
        self.inventory = inventory
        self.hosts_file: Path | None = None  # the controller's own /etc/hosts
        self.stack = STACK
        self.other_port = 0
        self.ledger_options: tuple[str, ...] = ()
        self.is_lightly_used = False  # the ledger's full pace takes more than one processor
        self.snapshot = "healthy"
        self.origin = ""  # a fingerprint of what it was built from
        self.hurt = False  # and not yet put back from the snapshot
        self.nodes = tuple(Node(f"postgres{n + 1}", f"10.0.0.{181 + n}", n) for n in range(hosts))
        self.names = tuple(node.name for node in self.nodes)
        self.place = None  # of its backups, where that is no plain directory
        self.witness = ""
        self.delayed = ""
        self.never_promoted: tuple[str, ...] = ()  # the delayed standby too

    @property
    def servers(self) -> list[str]:
        return self.others(self.witness)

    @property
    def backends(self) -> list[str]:
        return self.others(self.witness, self.delayed)

    @property
    def unit(self) -> str:
        """The service that runs PostgreSQL."""
        return "pgmahout-patroni" if self.stack == "patroni" else SYSTEM.unit

    @property
    def port(self) -> int:
        """The port of the ledger's first client. The second one always writes through HAProxy."""
        return self.other_port or (6432 if self.stack == "patroni" else 9999)

    @property
    def routes(self) -> dict[str, tuple[str, int]]:
        """The hosts and the port of each way to the primary."""
        return {"manager": (self.vip, self.port), "haproxy": (self.vip, 5000), "pooler": (self.vip, 6432),
                "list": (",".join(node.address for node in self.nodes), 5432)}

    def node(self, name: str) -> Node:
        return next(node for node in self.nodes if node.name == name)

    def others(self, *names: str) -> list[str]:
        return [name for name in self.names if name not in names]

    # The lab.

    def argv(self, verb: str, *words: str | Path) -> list[str]:
        if verb == "exec" and words[1:2] == ("--",):
            with suppress(LabError, OSError):  # the lab's command then says what is wrong
                return self._inside(str(words[0]), words[2:])
        if verb == "run" and self.hosts_file:
            words = ("--", "unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"',
                     self.hosts_file, *words[1:])
        return [str(word) for word in (sys.executable, LAB, verb, "--name", self.name, *words)]

    def _inside(self, name: str, command: Sequence[str | Path]) -> list[str]:
        """What `lab exec` would become. Starting Python for every question would take half of the machine."""
        lab = Lab(self.name)
        host = need(lab).plan.host(name)
        enter = lab_hosts.enter_argv(lab, host)
        group = lab_hosts.group(lab, host) / "exec"
        group.mkdir(exist_ok=True)
        return cgroups.joined([group], [*enter, *map(str, command)])

    def is_on(self, host: str) -> bool:
        return self.argv("exec", host, "--")[0] != sys.executable

    def lab(self, verb: str, *words: str | Path, seconds: float = 300) -> str:
        done = run(*self.argv(verb, *words), seconds=seconds)
        if done.returncode != 0:
            raise Failed(f"lab {verb} {' '.join(map(str, words))}: {done.stdout.strip()}")
        return done.stdout

    def on(self, host: str, *command: str, seconds: float = 30) -> str:
        return self.lab("exec", host, "--", *command, seconds=seconds).strip()

    def try_on(self, host: str, *command: str, seconds: float = 30) -> str:
        """Returns an empty string if the command fails or times out."""
        done = run(*self.argv("exec", host, "--", *command), seconds=seconds)
        return done.stdout.strip() if done.returncode == 0 else ""

    def put(self, host: str, path: str, content: bytes, mode: str = "0644") -> None:
        """Writes a file inside a host."""
        words = ("sh", "-c", f"cat >{path}.new && chmod {mode} {path}.new && mv {path}.new {path}")
        subprocess.run(self.argv("exec", host, "--", *words), input=content, check=True, timeout=30)

    def journal(self, host: str) -> list[dict]:
        """The entries of the host's journal. Partial lines, which a full disk leaves, are skipped as pgmahout skips
        them."""
        kept = self.try_on(host, *AS_POSTGRES, "cat", "/var/lib/pgmahout/journal.jsonl")
        return [line for text in kept.splitlines() if (line := understood(text)) is not None]

    def show_kind(self) -> None:
        if description := understood(self.try_on(self.names[0], "cat", "/etc/pgmahout/cluster.json", seconds=5)):
            shown.note_cluster(description)

    def everywhere(self, action: Callable[[str], object], names: Sequence[str] = ()) -> list:
        """The same on all hosts at once; results in their order."""
        with ThreadPoolExecutor() as pool:
            return list(pool.map(action, names or self.names))

    def configure(self, more: str = "") -> None:
        """Adds these settings to the inventory, for the next run of site.yml."""
        text = ZZ_VARIANT.format(name=self.name, password=LEDGER_PASSWORD, system=SYSTEM,
                                 confirmations=len(self.nodes) // 2) + SYSTEM.settings
        replaced = tuple(line.partition(":")[0] + ":" for line in more.splitlines() if line[:1].isalpha())
        text = "".join(line for line in text.splitlines(keepends=True) if not line.startswith(replaced)) + more
        if len(self.nodes) > 3:
            text += 'pgmahout_monitoring: "off"\n'  # two processors cannot carry five of each
        manager = "pgmahout_stack: patroni" if self.stack == "patroni" else f'pgmahout_pgpool_version: "{SYSTEM.pgpool}"'
        (self.inventory / "group_vars/postgres/versions.yml").write_text(
            f"---\npgmahout_repository: none\n{manager}\n", encoding="utf-8")
        (self.inventory / "group_vars/postgres/zz_variant.yml").write_text(text, encoding="utf-8")
        hosts = {node.name: {"ansible_host": node.address} for node in self.nodes}
        hosts[self.names[0]]["pgmahout_role"] = "primary"
        (self.inventory / "hosts.yml").write_text(json.dumps({"postgres": {"hosts": hosts}}),
                                                  encoding="utf-8")

    # The servers.

    def psql(self, host: str, database: str, statement: str) -> str:
        return self.on(host, *AS_POSTGRES, "timeout", "60", "psql", "-XAtq", "-v",
                       "ON_ERROR_STOP=1", "-d", database, "-c", statement, seconds=90)

    def sql(self, host: str, statement: str) -> str:
        return self.psql(host, "postgres", statement)

    def primaries(self) -> list[str]:
        answers = self.everywhere(lambda host: self.try_on(
            host, *AS_POSTGRES, "timeout", "5", "psql", "-XAtq", "-c",
            "select pg_is_in_recovery()"))
        return [host for host, answer in zip(self.names, answers) if answer == "f"]

    def primary(self) -> str:
        """Retries, because a query may time out on a busy machine; raises Failed if there is still no primary, or more
        than one."""
        found: list[str] = []

        def is_clear() -> bool:
            found[:] = self.primaries()
            return len(found) == 1

        if not wait_for(is_clear, HANGS):
            raise Failed(f"not one primary: {found}")
        return found[0]

    def holders(self, among: Sequence[str] = ()) -> list[str]:
        """The hosts that have the virtual IP."""
        return [host for host in among or self.names if f" {self.vip}/" in self.try_on(host, "ip", "-o", "address")]

    def move_address(self, host: str) -> None:
        """All other nodes announce their maintenance, the holder last. Without HAProxy that moves nothing."""
        holders = self.holders()
        if holders == [host]:
            return
        for each in sorted(self.others(host), key=holders.__contains__):
            self.on(each, *AS_POSTGRES, "/usr/libexec/pgmahout/guard", "leave", "now")
        self.everywhere(lambda each: self.on(each, "rm", "-f", "/run/postgresql/.pgmahout-leaving"))

    def forget_changes(self) -> None:
        """The brake then does not hold the next failover back for the sake of earlier ones."""
        self.everywhere(lambda host: self.on(host, "rm", "-f", "/run/postgresql/.pgmahout-changes"))

    def pcp(self, host: str, tool: str, *words: str) -> str:
        """Runs a PCP tool against the Pgpool-II on that host."""
        return self.on(host, *AS_POSTGRES, "timeout", "10", "env",
                       "PCPPASSFILE=/var/lib/postgresql/.pcppass", tool, "-h", "127.0.0.1", "-w",
                       "-U", "pgpool", *words)

    def order_change(self, primary: str) -> None:
        """Tells the cluster manager, by its own tool, to replace that healthy primary."""
        if self.stack == "patroni":
            self.on(self.others(primary)[0], "patronictl", "-c", "/etc/pgmahout/patroni.yml", "switchover", "--force")
        else:
            self.pcp(self.leader(), "pcp_detach_node", "-n", str(self.node(primary).number))

    def etcdctl(self, host: str, *words: str) -> str:
        return self.on(host, "etcdctl", f"--endpoints=https://{self.node(host).address}:2379",
                       f"--cacert={TLS}/members.crt", f"--cert={TLS}/member.pem", f"--key={TLS}/member.pem", *words)

    def leader(self) -> str:
        """The host of the watchdog's leader, or of etcd's; Failed while there is none."""
        if self.stack == "patroni":
            for host in self.names[:3 if len(self.names) < 5 else 5]:
                if ", true, " in self.etcdctl(host, "endpoint", "status"):
                    return host
            raise Failed("etcd has no leader")
        for host in self.names:
            try:
                words = self.pcp(host, "pcp_watchdog_info").split()
            except Failed:
                continue
            # "3 3 NO 10.0.0.182:9999 Linux postgres2 10.0.0.182": the leader's name, then its host.
            if found := [node.name for node in self.nodes if node.address in words[4:7]]:
                return found[0]
        raise Failed("the watchdog has no leader")

    def move_leader(self, host: str) -> None:
        """Stops one leading Pgpool-II after the other, because the highest priority wins each election."""
        if self.stack == "patroni":
            self.etcdctl(self.leader(), "move-leader", self.etcdctl(host, "endpoint", "status").split(", ")[1])
            return
        stopped: list[str] = []
        try:
            while (present := self.leader()) != host:
                stopped.append(present)
                self.on(present, "systemctl", "stop", "pgpool2", seconds=60)
                if not wait_for(lambda: self._leads_elsewhere(present), HANGS):
                    raise Failed(f"the leader did not move from {present} to {host}")
        finally:
            for each in stopped:
                self.on(each, "systemctl", "start", "pgpool2", seconds=60)

    def _leads_elsewhere(self, host: str) -> bool:
        try:
            return self.leader() != host
        except Failed:
            return False


ZZ_VARIANT = """---
ansible_ssh_private_key_file: /var/lib/pgmahout-lab/{name}/id_ed25519
pgmahout_known_hosts_file: /var/lib/pgmahout-lab/{name}/known_hosts
pgmahout_postgresql_version: {system.postgresql}
pgmahout_failover_profile: fast
pgmahout_synchronous_confirmations: {confirmations}
pgmahout_users: [{{name: ledger, password: {password}}}]
pgmahout_databases: [{{name: ledger, owner: ledger}}]
"""
# The reference inventory has other pools.
DEFAULT_POOLS = """pgmahout_num_init_children: 0
pgmahout_max_pool: 1
pgmahout_balance_reads: false
"""


@contextmanager
def variant(name: str) -> Iterator[Cluster]:
    """The reference inventory with the fast profile, for a benchmark that sets up a lab of that name by itself."""
    with TemporaryDirectory(prefix="pgmahout-") as directory:
        inventory = Path(directory) / name
        shutil.copytree(REFERENCE, inventory)
        cluster = Cluster(name, inventory)
        cluster.configure()
        yield cluster
