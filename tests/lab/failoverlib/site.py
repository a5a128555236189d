"""Checks of the cluster that site.yml has created."""

from __future__ import annotations

import re
import time

from failoverlib.cluster import ROOT, STACK, Cluster, Failed
from failoverlib.handover import kernel_passes_clients_as_strangers
from failoverlib.lab import play_site
from failoverlib.operations import pgmahout

# Of PostgreSQL, Pgpool-II, PgBouncer, and HAProxy with its statistics; of watchdog, PCP, HAProxy among the nodes, the guard,
# Patroni and etcd.
FOR_CLIENTS = (5432, 9999, 6432, 5000, 5001, 8404)
FOR_NODES = (9000, 9898, 5002, 5003, 8008, 8009, 2379, 2380)
CHANGED = re.compile(r"^(\S+)\s+: ok=\d+\s+changed=([1-9]\d*)", re.M)


def verified(cluster: Cluster) -> None:
    """The cluster matches the inventory."""
    ended = pgmahout(cluster, "verify", "--settle", "60", "--deadline", "90")
    print(ended.said, flush=True)
    if ended.code != 0:
        wrong = [line.strip() for line in ended.said.splitlines()
                 if line.strip().startswith(("fail ", "no answer "))]
        raise Failed("; ".join([f"verify ended with {ended.code}", *wrong]))


def second_run_changes_nothing(cluster: Cluster, *options: str) -> None:
    """This also holds after all hosts were rebooted."""
    if changed := CHANGED.findall(play_site(cluster, *options)):
        raise Failed("changed: " + ", ".join(f"{count} on {host}" for host, count in changed))


def dry_run_finds_nothing(cluster: Cluster) -> None:
    second_run_changes_nothing(cluster, "--check", "--diff")


def strangers_reach_clients_ports_only(cluster: Cluster) -> None:
    """The controller serves as the stranger, because it is not a node."""
    for_clients = [port for port in FOR_CLIENTS if port != 9999 or cluster.stack == "pgpool"]
    doors = [(node.address, port) for node in cluster.nodes for port in FOR_CLIENTS + FOR_NODES]
    probe = (f"import socket\nfor door in {doors}:\n"
             "    with socket.socket() as s: s.settimeout(10); print(s.connect_ex(door))")
    answers = cluster.lab("run", "--", "python3", "-c", probe).split()
    wrong = [f"{host}:{port}" for (host, port), answer in zip(doors, answers, strict=True)
             if (answer == "0") != (port in for_clients)]
    if wrong:
        raise Failed(f"closed to clients, or open to strangers: {', '.join(wrong)}")


def haproxy_ignores_no_line(cluster: Cluster) -> None:
    """It only warns of a line that stands in the wrong section; -dW makes that an error."""
    cluster.on(cluster.names[0], "haproxy", "-dW", "-c", "-f", "/etc/pgmahout/haproxy.cfg")


def model_races_as_patroni_does(cluster: Cluster) -> None:
    """The unit tests prove the gate against that model."""
    rows = (ROOT / "tests/unit/decide/patroni/golden/race.txt").read_text(encoding="utf-8").splitlines()[1:]
    program = (ROOT / "tests/lab/failoverlib/real_race.py").read_text(encoding="utf-8")
    real = cluster.on(cluster.names[0], "python3", "-c", program, *rows).splitlines()
    if not rows or real != rows:
        raise Failed(f"Patroni decides otherwise: {sorted(set(real) - set(rows))}")


def etcd_logs_no_request(cluster: Cluster) -> None:
    """The guards ask it several times a second, so a line for each request would fill the journal."""
    since = f"--since=@{time.time():.0f}"
    time.sleep(5)
    for host in cluster.names:
        said = cluster.on(host, "journalctl", "--quiet", "--output=cat", "--unit=pgmahout-etcd", since)
        if noted := [line for line in said.splitlines() if "gRPC-gateway" in line]:
            raise Failed(f"{len(noted)} lines in 5 s on {host}: {noted[0]}")


CHECKS = (verified, strangers_reach_clients_ports_only, kernel_passes_clients_as_strangers, haproxy_ignores_no_line,
          *([model_races_as_patroni_does, etcd_logs_no_request] if STACK == "patroni" else []))
