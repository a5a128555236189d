"""Faults that end sessions. Each is a context: the fault lasts until clients write again."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

from failoverlib import scenarios
from failoverlib.cluster import HANGS, Cluster, Failed, wait_for
from failoverlib.operations import pgmahout

Fault = Callable[[Cluster], AbstractContextManager[None]]


def holder(cluster: Cluster) -> str:
    return cluster.holders()[0]


def switch_to(cluster: Cluster, host: str) -> None:
    ended = pgmahout(cluster, "switchover", "--to", host, "--yes")
    if ended.code != 0:
        raise Failed(f"switchover: {ended.said}")


@contextmanager
def planned_change(cluster: Cluster) -> Iterator[None]:
    switch_to(cluster, cluster.others(cluster.primary())[0])
    yield


@contextmanager
def crash(cluster: Cluster) -> Iterator[None]:
    host = cluster.primary()
    cluster.on(host, "kill", "-9", scenarios.postmaster(cluster, host))
    yield


@contextmanager
def haproxy_killed(cluster: Cluster) -> Iterator[None]:
    cluster.on(holder(cluster), "systemctl", "kill", "--signal=KILL", "pgmahout-proxy")
    yield


@contextmanager
def lost(cluster: Cluster, host: str, how: str = "kill", back: str = "boot") -> Iterator[None]:
    cluster.lab(how, host)
    try:
        yield
        # Else its return would be a second fault in the middle of the first.
        wait_for(lambda: is_led_by_another(cluster, host), HANGS)
    finally:
        cluster.lab(back, host)


def is_led_by_another(cluster: Cluster, host: str) -> bool:
    return cluster.node(host).address not in cluster.pcp(cluster.others(host)[0], "pcp_watchdog_info").split()[4:7]


FAULTS: dict[str, Fault] = {
    "planned change": planned_change,
    "server crashes": crash,
    "HAProxy is killed": haproxy_killed,
    "primary loses power": lambda cluster: lost(cluster, cluster.primary()),
    "holder of the virtual IP loses power": lambda cluster: lost(cluster, holder(cluster)),
    "third host loses power": lambda cluster: lost(cluster, cluster.others(cluster.primary(), holder(cluster))[0]),
    "primary is cut off": lambda cluster: lost(cluster, cluster.primary(), "partition", "heal"),
}
