"""What a fault can strike. The objects are listed from a running node, so a new file or process needs no new test."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from failoverlib.cluster import Cluster

ROOTS = ("/etc/pgmahout /etc/postgresql /etc/pgpool2 /var/lib/pgmahout /var/lib/pgmahout-etcd /dev/shm /run/postgresql "
         "/run/pgmahout-* /var/lib/postgresql/.ssh /var/lib/postgresql/.p*")
UNITS = ("pgmahout-*.service", "postgresql@*.service", "pgpool2.service", "ssh.service")
# One line for each process of a unit: its id and its title.
PROCESSES = """for pid in $(cat /sys/fs/cgroup/systemd{0}/cgroup.procs /sys/fs/cgroup{0}/cgroup.procs 2>/dev/null); do
  echo "$pid $(tr '\\0' ' ' </proc/$pid/cmdline)"; done 2>/dev/null"""
# The clients' own sessions, and programs that run for a moment.
PASSING = re.compile(r"ledger|pgpool postgres|sshd: \w+(@| \[)|systemctl|pg_controldata|pcp_|/node\b")


@dataclass(frozen=True)
class Dice:
    """Chooses by the hash of seed, question and name. A list that gains or loses an entry seldom changes the choice."""

    seed: int

    def pick(self, question: str, names: Iterable[str]) -> str:
        return min(names, key=lambda name: hashlib.sha256(f"{self.seed} {question} {name}".encode()).digest())

    def weigh(self, question: str, weights: Mapping[Callable, int]) -> Callable:
        tickets = {f"{each.__name__} {number}": each for each, weight in weights.items() for number in range(weight)}
        return tickets[self.pick(question, tickets)]

    def one_in(self, question: str, count: int) -> bool:
        return self.pick(question, map(str, range(count))) == "0"


def data_directory(cluster: Cluster, host: str) -> str:
    return cluster.sql(host, "SHOW data_directory")


def a_path(cluster: Cluster, host: str, dice: Dice, with_data: bool) -> str:
    """Descends one folder at a time, or the thousands of tables would be all that is ever drawn."""
    roots = cluster.on(host, "sh", "-c", f"ls -d {ROOTS} 2>/dev/null; :").split()
    in_data = with_data and dice.one_in("data", 2)
    path = data_directory(cluster, host) if in_data else dice.pick("root", roots)
    for depth in range(8):
        below = cluster.on(host, "find", path, "-mindepth", "1", "-maxdepth", "1").splitlines()
        if not below or dice.one_in(f"stop {depth}", 8):
            break
        path = dice.pick(f"path {depth}", below)
    return path


def a_unit(cluster: Cluster, host: str, dice: Dice) -> str:
    listed = cluster.on(host, "systemctl", "list-units", "--state=running", "--plain", "--no-legend", *UNITS)
    return dice.pick("unit", [line.split()[0] for line in listed.splitlines()])


def processes_of(cluster: Cluster, host: str, unit: str) -> dict[str, str]:
    """One process of each kind, by its title without the numbers and states in it."""
    group = cluster.try_on(host, "systemctl", "show", "-P", "ControlGroup", unit)
    found: dict[str, str] = {}
    for line in cluster.try_on(host, "sh", "-c", PROCESSES.format(group) + "; :").splitlines() if group else []:
        pid, _, title = line.partition(" ")
        if title.strip() and not PASSING.search(title):
            words = [word for word in title.split() if not re.search(r"\d", word.rsplit("/", 1)[-1])]
            found.setdefault(" ".join(word.rsplit("/", 1)[-1] for word in words[:3]), pid)
    return found


def a_port(cluster: Cluster, host: str, dice: Dice) -> str:
    """One that the node serves to others."""
    sockets = [line.split()[4] for line in cluster.on(host, "ss", "-Hlntu").splitlines()]
    return dice.pick("port", {each.rsplit(":", 1)[1] for each in sockets if not each.startswith(("127.", "[::1]"))})


def a_catalog(cluster: Cluster, host: str, dice: Dice) -> tuple[str, str]:
    """A database, and a catalog that sessions have lately read: a lock on any other would trouble nobody."""
    database = dice.pick("database", cluster.sql(host, "SELECT datname FROM pg_database WHERE datallowconn").split())
    used = cluster.sql(host, "SELECT relname FROM pg_stat_sys_tables WHERE schemaname = 'pg_catalog'"
                             " ORDER BY seq_scan + coalesce(idx_scan, 0) DESC LIMIT 16")
    return database, dice.pick("catalog", used.split())
