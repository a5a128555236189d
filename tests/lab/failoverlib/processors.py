"""A processor for the primary's host alone, as a machine of its own would have."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from failoverlib.cluster import Cluster
from lablib import cgroups
from lablib.lab import Lab

PROCESSORS = os.sched_getaffinity(0)
OF_PRIMARY = min(PROCESSORS)


def pin(processes: list[int], processors: set[int]) -> None:
    for process in processes:
        with suppress(OSError):
            for thread in os.listdir(f"/proc/{process}/task"):
                os.sched_setaffinity(int(thread), processors)


def group_of_primary(cluster: Cluster) -> Path:
    return cgroups.group(f"{Lab(cluster.name).prefix}/host:{cluster.primary()}")


@contextmanager
def primary_apart(cluster: Cluster) -> Iterator[None]:
    """The other hosts share the other processors with this program and its children."""
    host = group_of_primary(cluster)
    pin([os.getpid(), *cgroups.pids(host.parent)], PROCESSORS - {OF_PRIMARY})
    pin(cgroups.pids(host), {OF_PRIMARY})
    try:
        yield
    finally:
        pin([os.getpid(), *cgroups.pids(host.parent)], PROCESSORS)
