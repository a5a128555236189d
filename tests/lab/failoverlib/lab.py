"""The lab that the scenarios share: created once, and restored from a snapshot after a scenario damaged it."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from failoverlib import built, health, watch
from failoverlib.cluster import HANGS, LAB, ROOT, Cluster, Failed, run

LOGS = ROOT / "build/test-logs/failover"
# Warnings and errors that our programs log.
COMPLAINT = re.compile(r"pgmahout-\w+\[\d+\] (?:warning|error|critical): .*")
# What Ansible says of a task that failed.
FATAL = re.compile(r"^fatal: .{0,400}", re.M)


@contextmanager
def standing(cluster: Cluster, *, keep: bool, reuse: bool, as_before: bool = False,
             before_site: Callable[[], object] = lambda: None) -> Iterator[None]:
    """A healthy deployed cluster, with the ledger's tables and a snapshot. `as_before` is for a suite that does not
    judge site.yml: it takes the disks of an earlier suite, if the same files have built them."""
    try:
        if reuse:
            put_back(cluster)
        elif as_before:
            _make_once(cluster)
        else:
            _make(cluster, before_site)
        yield
    finally:
        if not keep:
            run(LAB, "down", "--name", cluster.name)


def _make(cluster: Cluster, before_site: Callable[[], object]) -> None:
    run(LAB, "down", "--name", cluster.name)
    cluster.lab("up", "-i", cluster.inventory)
    before_site()
    if warnings := re.findall(r"^\[(?:DEPRECATION )?WARNING\].*", play_site(cluster), re.M):
        raise Failed(f"site.yml warns on fresh hosts: {warnings}")
    take(cluster)


def _make_once(cluster: Cluster) -> None:
    place = built.place_of(cluster)
    if not place.exists():
        _make(cluster, lambda: None)
        return built.keep(cluster, place)
    run(LAB, "down", "--name", cluster.name)
    cluster.lab("up", "-i", cluster.inventory)
    built.fetch(cluster, place)
    put_back(cluster)


def play_site(cluster: Cluster, *options: str) -> str:
    """Runs site.yml and returns its output; raises Failed if it fails."""
    begun = time.monotonic()
    done = run(*cluster.argv("run", "--", "ansible-playbook", "-i", cluster.inventory, "site.yml", *options),
               seconds=1800)
    print(done.stdout, f"      site.yml: {time.monotonic() - begun:.0f} s", sep="\n", flush=True)
    if done.returncode != 0:
        raise Failed("; ".join([f"site.yml ended with {done.returncode}",
                                *FATAL.findall(done.stdout)]))
    return done.stdout


@contextmanager
def settings(cluster: Cluster, more: str) -> Iterator[None]:
    """The cluster under other settings of the inventory, and as it was before in the end."""
    if not more:
        yield
        return
    cluster.configure(more)
    try:
        play_site(cluster, "-e", "pgmahout_restart_primary=true")
        yield
    finally:
        cluster.configure()
        put_back(cluster)


def take(cluster: Cluster) -> None:
    """Makes the tables and the snapshot."""
    watch.make_tables(cluster)
    cluster.lab("snapshot", cluster.snapshot)
    _expect_well(cluster)


def put_back(cluster: Cluster) -> None:
    """The snapshot's disks, and all hosts booted from them."""
    cluster.hurt = False
    cluster.lab("restore", cluster.snapshot)
    # A machine that was replaced has its old host key again.
    cluster.lab("pin")
    watch.refresh(cluster)
    _expect_well(cluster)


def keep_logs(cluster: Cluster, case: str) -> None:
    """Saves every host's journal before the snapshot is restored. Returns the last warnings and errors of our programs,
    which often show the cause."""
    directory = LOGS / f"{case}-{time.strftime('%H%M%S')}"
    directory.mkdir(parents=True)

    def keep(host: str) -> list[str]:
        try:
            said = cluster.on(host, "journalctl", "--no-pager", "-o", "short-precise",
                              "--since", "-30min", seconds=30)
        except Failed as error:
            said = f"{error}\n"
        (directory / f"{host}.log").write_text(said, encoding="utf-8")
        return COMPLAINT.findall(said)[-2:]

    for host, complaints in zip(cluster.names, cluster.everywhere(keep)):
        for each in complaints:
            print(f"said  {host}: {each}")
    print(f"      the hosts' journals are in {directory}", flush=True)


def _expect_well(cluster: Cluster) -> None:
    """Boot is no fault here."""
    if wrong := health.wait_healthy(cluster, HANGS):
        raise Failed(f"not well after the boot from the snapshot: {'; '.join(wrong)}")
