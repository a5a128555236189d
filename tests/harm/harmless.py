"""What the tests of this directory share."""

import subprocess
from contextlib import contextmanager

from failoverlib import lab
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.operations import pgmahout
from steps import is_healthy


def flat(ended):
    return " ".join(ended.said.split())


def at(cluster, port=5000, user="ledger"):
    return f"host={cluster.vip} port={port} user={user} dbname=ledger connect_timeout=10"


def roles(cluster):
    """The primary and the standbys of a healthy cluster, whose brake holds no failover back."""
    if cluster.hurt:
        cluster.configure()
        lab.put_back(cluster)
    is_healthy(cluster)
    cluster.forget_changes()
    primary = cluster.primary()
    return primary, *cluster.others(primary)


def status_says(cluster, words, seconds=120):
    assert wait_for(lambda: words in flat(pgmahout(cluster, "status")), seconds, 2), pgmahout(cluster, "status").said
    return pgmahout(cluster, "status")


def status_forgets(cluster, words):
    assert wait_for(lambda: words not in flat(pgmahout(cluster, "status")), HANGS, 2), pgmahout(cluster, "status").said


def data_of(cluster, host):
    return cluster.on(host, "python3", "-c",
                      "import json; print(json.load(open('/etc/pgmahout/cluster.json'))['postgresql']['data_directory'])")


def postmaster(cluster, host):
    return cluster.try_on(host, "head", "-n1", f"{data_of(cluster, host)}/postmaster.pid")


def postmasters(cluster):
    return [postmaster(cluster, host) for host in cluster.names]


def has_failed_over(cluster, old):
    assert wait_for(lambda: set(cluster.primaries()) - {old}, HANGS)
    return cluster.primary()


@contextmanager
def meanwhile(argv):
    with subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        try:
            yield process
        finally:
            process.kill()


@contextmanager
def service(cluster, host, *words):
    """A program of the administrator's, as postgres on that host."""
    cluster.on(host, "systemd-run", "--collect", "--unit=administrator", "--uid=postgres", *words)
    try:
        yield
    finally:
        cluster.try_on(host, "systemctl", "stop", "administrator")


def answers(cluster, host, statement, database="postgres"):
    return cluster.try_on(host, *AS_POSTGRES, "timeout", "10", "psql", "-XAtq", "-d", database, "-c", statement)
