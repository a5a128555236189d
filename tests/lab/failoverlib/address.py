"""The virtual IP, which the guards keep on one healthy node."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager

from failoverlib import health, scenarios, told
from failoverlib.cluster import HANGS, Cluster, Failed, wait_for
from failoverlib.operations import expect
from failoverlib.trial import STEADY_SECONDS, Trial


def holder(cluster: Cluster, among: list[str] | None = None) -> str:
    """Waits until exactly one of these hosts has it."""
    found: list[str] = []

    def is_one() -> bool:
        found[:] = cluster.holders(among or ())
        return len(found) == 1

    if not wait_for(is_one, 60, 0.1):
        raise Failed(f"the virtual IP is on {found}")
    return found[0]


def moves(cluster: Cluster, since: float) -> list[str]:
    """What the guards have logged of taking the address, or of giving it up."""
    said = cluster.everywhere(lambda host: cluster.try_on(
        host, "journalctl", "-q", "-u", "pgmahout-guard", "-S", f"@{since:.3f}", "-g", " is here| is given up"))
    return "\n".join(filter(None, said)).splitlines()


@contextmanager
def staying(cluster: Cluster) -> Iterator[None]:
    before, since = holder(cluster), time.time()
    yield
    if (moved := moves(cluster, since)) or holder(cluster) != before:
        raise Failed(f"the virtual IP has left {before}: {moved}")


def to_a_standby(trial: Trial) -> str:
    if holder(trial.cluster) == trial.primary:
        trial.cluster.move_address(trial.standbys[0])
        time.sleep(STEADY_SECONDS)
        trial.wait_for_writes()
    return holder(trial.cluster, trial.standbys)


def address_stays(trial: Trial) -> None:
    """Through a switchover, and through restarts of the guards, of Pgpool-II and of a crashed HAProxy."""
    cluster = trial.cluster
    host = holder(cluster)
    with staying(cluster):
        trial.fault("switchover", lambda: told.follow(trial, "switchover"))
        cluster.everywhere(lambda each: cluster.on(each, "systemctl", "restart", "pgmahout-guard"))
        cluster.on(host, "systemctl", "kill", "--signal=KILL", "pgmahout-proxy")
        if cluster.stack == "pgpool":
            cluster.on(host, "systemctl", "restart", "pgpool2")
        health.wait_healthy(cluster, HANGS)
        cluster.on(host, "systemctl", "kill", "--signal=STOP", "pgmahout-guard")
        time.sleep(2)
        cluster.on(host, "systemctl", "kill", "--signal=CONT", "pgmahout-guard")
        trial.wait_for_writes()


def address_leaves_before_maintenance(trial: Trial) -> None:
    """It is elsewhere when the command ends, and stays there afterwards."""
    cluster = trial.cluster
    host = to_a_standby(trial)
    trial.fault(f"{host} is fenced", lambda: told.follow(trial, "fence", host))
    expect(trial, len(found := cluster.holders()) == 1 and host not in found, f"after the fence it is on {found}")
    with staying(cluster):
        told.follow(trial, "unfence", host)
        health.wait_healthy(cluster, HANGS)
    for unit in ("pgmahout-pooler", "pgmahout-proxy"):
        host = holder(cluster)
        cluster.on(host, "systemctl", "stop", unit)
        expect(trial, len(found := cluster.holders()) == 1 and host not in found, f"without {unit} it is on {found}")
        started = wait_for(lambda: cluster.try_on(host, "systemctl", "is-active", unit) == "active", HANGS)
        expect(trial, started, f"{unit} stays down on {host}")
        told.expect_gone(trial, "entrance.closed", host)


def address_holder_loses_power(trial: Trial) -> None:
    scenarios.power_loss(trial, to_a_standby(trial))


def address_holder_shuts_down(trial: Trial) -> None:
    """It hands the address over: no other node has to find it silent."""
    cluster = trial.cluster
    host, since = to_a_standby(trial), time.time()
    trial.fault(f"{host} shuts down", lambda: cluster.on(host, "systemctl", "--no-block", "poweroff"))
    holder(cluster, cluster.others(host))
    trial.wait_for_writes()
    expect(trial, wait_for(lambda: not cluster.try_on(host, "hostname"), HANGS), f"{host} still runs")
    cluster.lab("kill", host)
    trial.boot(host)
    expect(trial, any(host in line and "is given up" in line for line in moves(cluster, since)),
           f"{host} has not given it up: {moves(cluster, since)}")


def address_holder_is_cut_off(trial: Trial) -> None:
    """Clients reach both holders. The newer one keeps the address."""
    cluster = trial.cluster
    host = to_a_standby(trial)
    others = cluster.others(host)
    trial.fault(f"partition of {host}", lambda: cluster.lab("partition", host, "--from", *others))
    successor = holder(cluster, others)
    expect(trial, host in cluster.holders(), "there never were two holders, so this proves nothing")
    trial.repair(host, "the partition ends", lambda: cluster.lab("heal", host))
    expect(trial, holder(cluster) == successor, f"{successor} has lost it again")
    trial.wait_for_writes()


def address_holder_has_no_guard(trial: Trial) -> None:
    """Nor a living HAProxy, and its host still answers."""
    cluster = trial.cluster
    host = to_a_standby(trial)
    trial.fault(f"guard and HAProxy of {host} are stopped", lambda: cluster.on(
        host, "sh", "-ec", "systemctl stop pgmahout-heal pgmahout-guard; systemctl stop pgmahout-proxy"))
    holder(cluster, cluster.others(host))
    expect(trial, host not in cluster.holders(), f"{host} has it too")
    trial.wait_for_writes()
    trial.repair("", "they are started", lambda: cluster.on(host, "systemctl", "start", "pgmahout-guard", "pgmahout-heal"))
