"""What an administrator sets out to do: the commands of each operation, and how to see that it is done."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from drawlib.objects import Dice
from failoverlib import watch
from failoverlib.cluster import Cluster, Failed
from failoverlib.newer_packages import CLIENT, SERVER, Releases
from failoverlib.operations import pgmahout
from failoverlib.trial import Trial
from ledgerlib import writers


@dataclass(frozen=True)
class Operation:
    """A line of `commands` that ends in .yml, or has such a first word, is a playbook."""

    commands: Sequence[str]
    steps: int  # it has about so many, see job.py
    node: str  # that it concerns most
    is_done: Callable[[], bool]
    stops_clients: bool = False  # if a node fails: it forbids a failover in its middle, or has another node down
    goes_back: bool = False  # to the moment before it began
    lasts: bool = False  # the next draw needs the snapshot
    afterwards: Callable[[], object] = lambda: None


def one_of(trial: Trial, dice: Dice, question: str, hosts: Sequence[str]) -> str:
    """By its role, so that a seed means the same whichever node is primary."""
    ranked = sorted(hosts, key=lambda host: host != trial.primary)
    return ranked[int(dice.pick(question, map(str, range(len(ranked)))))]


def _a_server(trial: Trial, dice: Dice) -> str:
    return one_of(trial, dice, "server", trial.cluster.servers)


def _a_standby(trial: Trial, dice: Dice) -> str:
    return one_of(trial, dice, "standby", trial.standbys)


def _changes(cluster: Cluster, hosts: Sequence[str], read: Callable[[str], str]) -> Callable[[], bool]:
    before = cluster.everywhere(read, hosts)
    return lambda: all(old != new for old, new in zip(before, cluster.everywhere(read, hosts)))


def _all_say(cluster: Cluster, statement: str, answer: str) -> Callable[[], bool]:
    return lambda: set(cluster.everywhere(lambda host: cluster.sql(host, statement), cluster.servers)) == {answer}


def _succeeds(cluster: Cluster, *words: str) -> dict:
    if (ended := pgmahout(cluster, *words)).code != 0:
        raise Failed(f"{' '.join(words)} ended with {ended.code}: {ended.said}")
    return ended.document()


def switchover(trial: Trial, dice: Dice) -> Operation:
    to = _a_standby(trial, dice)
    # It may have lost the role again since.
    return Operation([f"switchover --to {to} --yes"], 5, to, lambda: to == trial.cluster.primary() or any(
        each.primary for each in writers.read(trial.watch.directory / f"{to}.samples")))


def restart(trial: Trial, dice: Dice) -> Operation:
    cluster = trial.cluster
    return Operation([dice.pick("way", ("restart --yes", "restart --in-place --yes"))], 8, _a_server(trial, dice),
                     _changes(cluster, cluster.servers, lambda host: cluster.sql(host, "SELECT pg_postmaster_start_time()")))


def reboot(trial: Trial, dice: Dice) -> Operation:
    cluster, node = trial.cluster, one_of(trial, dice, "node", trial.cluster.names)
    return Operation([f"reboot {node} --yes"], 15, node,
                     _changes(cluster, [node], lambda host: cluster.on(host, "cat", "/proc/sys/kernel/random/boot_id")))


def new_user(trial: Trial, dice: Dice) -> Operation:
    name = f"user{time.time():.0f}"
    inventory = (trial.cluster.inventory / "group_vars/postgres/zz_lab.yml").read_text("utf-8")
    users = next(line for line in inventory.splitlines() if line.startswith("pgmahout_users"))
    trial.cluster.configure(f"{users[:-1]}, {{name: {name}, password: Of-the-lab-1}}]\n")
    return Operation(["apply"], 15, _a_server(trial, dice),
                     _all_say(trial.cluster, f"SELECT count(*) FROM pg_roles WHERE rolname = '{name}'", "1"), lasts=True)


def new_parameter(trial: Trial, dice: Dice) -> Operation:
    """It needs a restart, and a standby needs it before its primary."""
    trial.cluster.configure("pgmahout_postgresql_settings: {max_locks_per_transaction: 80}\n")
    command, steps = ("site.yml -e pgmahout_restart_primary=true", 120) if dice.one_in("way", 3) else ("apply --restart", 30)
    return Operation([command], steps, _a_server(trial, dice), _all_say(trial.cluster, "SHOW max_locks_per_transaction", "80"),
                     lasts=True)


def new_passwords(trial: Trial, dice: Dice) -> Operation:
    cluster = trial.cluster
    _succeeds(cluster, "passwords", "--new")
    verifiers = "SELECT string_agg(rolpassword, '' ORDER BY rolname) FROM pg_authid"
    return Operation(["site.yml"], 120, _a_server(trial, dice),
                     _changes(cluster, cluster.servers, lambda host: cluster.sql(host, verifiers)), lasts=True)


def clone(trial: Trial, dice: Dice) -> Operation:
    cluster, node = trial.cluster, _a_standby(trial, dice)
    source = " --from-backups" if dice.one_in("way", 3) else ""
    cluster.on(node, "systemctl", "stop", cluster.unit, seconds=120)  # or it would be left alone
    return Operation([f"clone {node} --replace{source} --yes"], 3, node,
                     lambda: node in cluster.primaries() or cluster.sql(node, "SELECT status FROM pg_stat_wal_receiver") == "streaming",
                     stops_clients=True)


def backup(trial: Trial, dice: Dice) -> Operation:
    def count() -> int:
        return len(_succeeds(trial.cluster, "backup", "list", "--json")["backups"])

    before = count()
    return Operation(["backup --full"], 1, _a_server(trial, dice), lambda: count() > before)


def _mark_between_two_rows(cluster: Cluster) -> str:
    """Of a new table, which is named like the mark."""
    name = f"before{time.time():.0f}"
    cluster.psql(cluster.primary(), "ledger", f"CREATE TABLE {name} AS SELECT 1 AS row")
    _succeeds(cluster, "backup", "mark", name)
    cluster.psql(cluster.primary(), "ledger", f"INSERT INTO {name} VALUES (2)")
    return name


def _has_one_row(cluster: Cluster, table: str) -> Callable[[], bool]:
    return lambda: cluster.psql(cluster.primary(), "ledger", f"SELECT count(*) FROM {table}") == "1"


def restore(trial: Trial, dice: Dice) -> Operation:
    mark, node = _mark_between_two_rows(trial.cluster), _a_server(trial, dice)
    return Operation([f"restore --to-name {mark} --on {node} --yes"], 9, node, _has_one_row(trial.cluster, mark),
                     stops_clients=True, goes_back=True)


def restore_of_a_table(trial: Trial, dice: Dice) -> Operation:
    mark, node = _mark_between_two_rows(trial.cluster), _a_server(trial, dice)
    return Operation([f"restore --to-name {mark} --on {node} --database ledger --table {mark} --as {mark}_again"], 4, node,
                     _has_one_row(trial.cluster, f"{mark}_again"))


def update(trial: Trial, dice: Dice) -> Operation:
    cluster = trial.cluster
    releases = Releases(cluster, trial.watch.directory)
    releases.open_source()
    releases.publish((SERVER, CLIENT), "newer")
    started = _changes(cluster, cluster.servers, lambda host: cluster.sql(host, "SELECT pg_postmaster_start_time()"))
    return Operation(["update --yes"], 40, _a_server(trial, dice), lambda: started() and all(
        "+newer" in cluster.on(host, "dpkg-query", "-W", SERVER) for host in cluster.servers), lasts=True)


def major_upgrade(trial: Trial, dice: Dice) -> Operation:
    cluster, is_online = trial.cluster, dice.one_in("way", 2)
    cluster.psql(trial.primary, "ledger", "ALTER TABLE ledger REPLICA IDENTITY FULL")
    return Operation([f"upgrade --to 17{' --online' if is_online else ''} --yes", "upgrade finish --yes"], 70, _a_server(trial, dice),
                     _all_say(cluster, "SELECT current_setting('server_version_num')::int / 10000", "17"), stops_clients=True,
                     lasts=True, afterwards=lambda: cluster.configure("pgmahout_postgresql_version: 17\n"))


def new_machine(trial: Trial, dice: Dice) -> Operation:
    cluster, node = trial.cluster, one_of(trial, dice, "node", trial.cluster.others(trial.primary))
    trial.power_off(node)
    cluster.lab("renew", node)
    cluster.lab("pin")
    return Operation([f"playbooks/replace_node.yml -e node={node}"], 150, node,
                     lambda: cluster.on(node, "systemctl", "is-active", "pgmahout-guard") == "active",
                     stops_clients=True, lasts=True, afterwards=lambda: watch.refresh(cluster))


# The quick ones are drawn more often.
WEIGHTS = {switchover: 4, restart: 4, reboot: 2, new_user: 1, new_parameter: 3, new_passwords: 1, clone: 3, backup: 1,
           restore: 3, restore_of_a_table: 1, update: 1, major_upgrade: 2, new_machine: 1}


def prepare(trial: Trial, dice: Dice) -> Operation:
    return dice.weigh("operation", WEIGHTS)(trial, dice)
