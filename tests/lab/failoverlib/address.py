"""The virtual IP, which the guards keep on one healthy node."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager

from failoverlib import scenarios
from failoverlib.cluster import Cluster, Failed, wait_for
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


def address_holder_loses_power(trial: Trial) -> None:
    scenarios.power_loss(trial, to_a_standby(trial))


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
