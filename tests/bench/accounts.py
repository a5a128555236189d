"""What a host's services cost, by the kernel's accounts."""

import re
import time
from collections import Counter
from contextlib import suppress
from pathlib import Path

from failoverlib.cluster import Cluster
from lablib import cgroups


def group_of(cluster: Cluster, name: str) -> Path:
    return cgroups.unified() / f"pgmahout:{cluster.name}" / f"host:{name}"


def _used(group: Path) -> float:
    """Seconds of processor by all that ever ran in that group."""
    return int((group / "cpu.stat").read_text(encoding="utf-8").split()[1]) / 1e6


def _used_by_services(host: Path) -> Counter[str]:
    found = Counter({group.stem: _used(group) for group in host.glob("**/system.slice/**/*.service")})
    found["others"] = _used(host) - found.total()
    return found


def shares(cluster: Cluster, seconds: float) -> dict[str, Counter[str]]:
    """For each host, the part of a processor that each of its services takes during that time."""
    before = {name: _used_by_services(group_of(cluster, name)) for name in cluster.names}
    begun = time.monotonic()
    time.sleep(seconds)
    took = time.monotonic() - begun
    return {name: Counter({service: cost / took
                           for service, cost in (_used_by_services(group_of(cluster, name)) - before[name]).items()})
            for name in cluster.names}


def our_megabytes(cluster: Cluster, name: str) -> float:
    """The sum of the most memory that each of our programs on that host has had."""
    kilobytes = 0
    for pid in cgroups.pids(group_of(cluster, name)):
        with suppress(OSError):
            if Path(f"/proc/{pid}/exe").readlink().name == "on_node":
                kilobytes += sum(map(int, re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{pid}/status").read_text(encoding="utf-8"))))
    return kilobytes / 1024
