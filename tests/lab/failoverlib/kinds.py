"""The kinds of cluster that a test can ask for, and how it gets one."""

from __future__ import annotations

import json
import os
import re
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from backuplib.places import OnOwnHost, Place
from failoverlib import built, lab, shown, watch
from failoverlib.cluster import HANGS, INVENTORY, LAB, NAME, REFERENCE, Cluster, Failed, run, wait_for
from failoverlib.initial import InitialCluster
from failoverlib.operations import pgmahout
from failoverlib.phases import phase

BACKUPS = "pgmahout_backup_target: /srv/shared/backups\n"
ALERTS = "pgmahout_alert_receivers: http://10.0.0.1:8099/\n"


def deploy(cluster: Cluster) -> None:
    """site.yml on bare hosts, and the ledger's tables."""
    if warnings := re.findall(r"^\[(?:DEPRECATION )?WARNING\].*", lab.play_site(cluster), re.M):
        raise Failed(f"site.yml warns on fresh hosts: {warnings}")
    if repairs := [entry for host in cluster.names for entry in cluster.journal(host) if {"restart", "reload"} & entry.keys()]:
        raise Failed(f"a repair has got in the way of site.yml: {repairs}")
    watch.make_tables(cluster)


def deploy_after_a_dry_run(cluster: Cluster) -> None:
    lab.play_site(cluster, "--check", "--diff", "-e", json.dumps({"pgmahout_backup_target": "/mnt/backups"}))
    if cluster.on(cluster.names[0], "sh", "-c", "ls /etc/pgmahout /usr/lib/postgresql 2>/dev/null; :"):
        raise Failed("a dry run has left something behind")
    deploy(cluster)


def deploy_with_backups(cluster: Cluster) -> None:
    """The first backup and its test restore come by themselves."""
    Place(cluster).make()
    deploy(cluster)
    with phase("first backup"):
        wait_for(lambda: "last test restore:" in pgmahout(cluster, "status").said, HANGS, 2)
        if "was intact" not in " ".join((said := pgmahout(cluster, "status").said).split()):
            raise Failed(f"no backup was tested: {said}")


@dataclass(frozen=True, eq=False)
class Kind:
    describe: Callable[[], Cluster]  # writes the inventory
    make: Callable[[Cluster], None] | None = None  # without it the hosts stay bare
    name: str = ""  # in the cache
    reads: tuple[str, ...] = ()  # further files on which `make` depends


def reference(more: str = "", hosts: int = 3) -> Cluster:
    """tests/lab/reference, which opens what the defaults close. Each commit is confirmed by so many that the loss of two of five hosts
    still proves that nothing is lost."""
    shutil.copytree(REFERENCE, INVENTORY)
    cluster = Cluster(NAME, INVENTORY, hosts)
    cluster.configure(more)
    return cluster


def with_a_spare_host() -> Cluster:
    """For backups, later."""
    cluster = reference()
    OnOwnHost(cluster)
    return cluster


def addresses_only(hosts: int = 3, **variables: str) -> Cluster:
    """For a test that plays a first user, who writes an inventory later."""
    cluster = Cluster(NAME, INVENTORY.with_name("hosts.yml"), hosts)
    cluster.inventory.write_text(json.dumps({"postgres": {
        "vars": {"pgmahout_network": "10.0.0.0/24", "pgmahout_vip": cluster.vip, **variables},
        "hosts": {node.name: {"ansible_host": node.address} for node in cluster.nodes}}}), "utf-8")
    return cluster


INITIAL = Kind(lambda: InitialCluster(settings=BACKUPS + ALERTS), deploy_with_backups, "initial")
PLAIN = Kind(lambda: InitialCluster(settings="pgmahout_backup_target: none\n"), deploy, "plain")
OLDER = Kind(with_a_spare_host, deploy_after_a_dry_run, "older")
BARE = Kind(reference)
UNKNOWN = Kind(addresses_only)


@contextmanager
def standing(kind: Kind, keep: bool = False) -> Iterator[Cluster]:
    """A lab with a cluster of that kind. Unless it is bare, it is healthy and has a snapshot."""
    os.environ.pop("ANSIBLE_VAULT_PASSWORD_FILE", None)
    shutil.rmtree(INVENTORY.parent, ignore_errors=True)
    INVENTORY.parent.mkdir(mode=0o700, parents=True)
    cluster = kind.describe()
    try:
        with phase("hosts"):
            run(LAB, "down", "--name", cluster.name)
            cluster.lab("up", "-i", cluster.inventory, seconds=1800)
        if kind.make:
            cluster.origin = built.fingerprint(cluster.inventory, kind.reads)
            provide(kind, cluster)
        yield cluster
    finally:
        if not keep:
            with phase("hosts"):
                run(LAB, "down", "--name", cluster.name)


def after(kind: Kind, change: Callable[[Cluster], None], name: str, *reads: str) -> Kind:
    """A cluster of that kind after this change."""
    def make(cluster: Cluster) -> None:
        origin, cluster.origin = cluster.origin, built.fingerprint(cluster.inventory, kind.reads)
        provide(kind, cluster)
        cluster.origin = origin
        change(cluster)

    return Kind(kind.describe, make, name, (*kind.reads, *reads))


def provide(kind: Kind, cluster: Cluster) -> None:
    """Bare hosts become that cluster: from the cache, if the same files have built one today, which has shown the same."""
    place = built.place_of(kind.name, cluster.origin)
    if place.exists():
        built.fetch(cluster, place)
        shown.ALL.extend((place / "shown").read_text("utf-8").splitlines())
        lab.put_back(cluster)
        return
    try:
        earlier = len(shown.ALL)
        kind.make(cluster)
        lab.take(cluster)
        built.keep(cluster, place, shown.ALL[earlier:])
    except Exception:
        lab.keep_logs(cluster, kind.name)
        raise
