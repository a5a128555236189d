"""Faults under settings that are not the defaults."""

from __future__ import annotations

import time

from failoverlib import health
from failoverlib.cluster import AS_POSTGRES, Cluster
from failoverlib.scenarios import AWAY_SECONDS, kill_postmaster
from failoverlib.trial import Trial


def crash_without_restart(trial: Trial) -> None:
    """pgmahout_restart: never. Another node takes over from a server that only crashed."""
    kill_postmaster(trial)
    trial.repaired, trial.returning = trial.faulted, trial.primary
    trial.wait_for_writes()
    if trial.cluster.primary() == trial.primary:
        trial.wrong.append(f"{trial.primary} was restarted in place")


def standbys_stopped(trial: Trial) -> None:
    """pgmahout_standbys_lost: degrade. The primary goes on alone, until they are back."""
    cluster = trial.cluster
    unit = cluster.unit
    trial.fault("both standbys are stopped", lambda: cluster.everywhere(
        lambda host: cluster.on(host, "systemctl", "stop", unit, seconds=60), trial.standbys))
    trial.wait_for_writes()
    if names := cluster.sql(trial.primary, "SHOW synchronous_standby_names"):
        trial.wrong.append(f"it waits for {names} still")
    time.sleep(AWAY_SECONDS)
    for host in trial.standbys:
        trial.repair(host, f"{host} is started",
                     lambda host=host: cluster.on(host, "systemctl", "start", unit, seconds=60))
    trial.wait_for_writes()


def asynchronous_primary_lost(trial: Trial) -> None:
    """pgmahout_synchronous: off. Unreplicated commits are lost, and the loss is reported to the transaction."""
    cluster, host = trial.cluster, trial.primary
    before = told_lost(cluster, host)
    trial.fault(f"the standbys hear no more of {host}",
                lambda: cluster.lab("partition", host, "--from", *trial.standbys))
    time.sleep(0.5)
    trial.power_off(host)
    cluster.lab("heal", host)
    trial.wait_for_writes()
    trial.boot(host)
    if wrong := health.wait_healthy(cluster, trial.patience.heal):
        trial.wrong += wrong
    trial.told_lost = told_lost(cluster, host) - before


def asynchronous_primary_sees_a_freeze(trial: Trial) -> None:
    """pgmahout_synchronous: off. The standbys look as if Pgpool-II's failover were at work on them, and could not reach
    the primary."""
    cluster, host = trial.cluster, trial.primary
    before = told_lost(cluster, host)
    statements = ("SELECT pg_advisory_lock(x'70676d61686f7574'::bigint)", "SET pgmahout.followed = ''",
                  f"ALTER SYSTEM SET pgmahout.followed = '{cluster.node(host).address}'",
                  "ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()", "SELECT pg_sleep(4)")
    freeze = (*AS_POSTGRES, "psql", "-X", *(f"--command={each}" for each in statements))
    trial.fault("both standbys are locked and frozen",
                lambda: cluster.everywhere(lambda standby: cluster.on(standby, *freeze), trial.standbys))
    if not any("has frozen its standby" in line.get("stopped", "") for line in cluster.journal(host)):
        trial.wrong.append(f"the guard of {host} did not stop its server")
    trial.repaired, trial.returning = time.monotonic(), host
    trial.wait_for_writes()
    trial.wrong += health.wait_healthy(cluster, trial.patience.heal)
    trial.told_lost = told_lost(cluster, host) - before


def told_lost(cluster: Cluster, host: str) -> int:
    """The number of transactions that the journal of that host records as lost."""
    return sum(line["lost"]["transactions"] for line in cluster.journal(host) if "lost" in line)
