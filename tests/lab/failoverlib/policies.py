"""Faults under settings that are not the defaults."""

from __future__ import annotations

import time

from failoverlib import health
from failoverlib.cluster import AS_POSTGRES, Cluster, wait_for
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
    freeze_as_followers_of(trial, trial.primary)


def asynchronous_primary_sees_a_freeze_of_a_cascade(trial: Trial) -> None:
    """The same, but no standby names the primary as the node that it followed."""
    freeze_as_followers_of(trial, trial.standbys[0])


def freeze_as_followers_of(trial: Trial, followed: str) -> None:
    cluster, host = trial.cluster, trial.primary
    before = told_lost(cluster, host)
    stops_before = stops_for_a_freeze(cluster, host)
    statements = ("SELECT pg_advisory_lock(x'70676d61686f7574'::bigint)", "SET pgmahout.followed = ''",
                  f"ALTER SYSTEM SET pgmahout.followed = '{cluster.node(followed).address}'",
                  "ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()", "SELECT pg_sleep(4)")
    freeze = (*AS_POSTGRES, "psql", "-X", *(f"--command={each}" for each in statements))
    trial.fault("both standbys are locked and frozen",
                lambda: cluster.everywhere(lambda standby: cluster.on(standby, *freeze), trial.standbys))
    if stops_for_a_freeze(cluster, host) == stops_before:
        trial.wrong.append(f"the guard of {host} did not stop its server")
    trial.repaired, trial.returning = time.monotonic(), host
    trial.wait_for_writes()
    trial.wrong += health.wait_healthy(cluster, trial.patience.heal)
    trial.told_lost = told_lost(cluster, host) - before


def stops_for_a_freeze(cluster: Cluster, host: str) -> int:
    return sum("has stopped WAL receipt on its standby" in line.get("stopped", "") for line in cluster.journal(host))


# The startup process reads this file, and waits there if it is a pipe.
HOLD_START = "cd $0/pg_logical && mv replorigin_checkpoint kept && mkfifo replorigin_checkpoint"
LET_START = "cd $0/pg_logical && exec 3>replorigin_checkpoint && mv kept replorigin_checkpoint && cat replorigin_checkpoint >&3"
# Twice as long as the gate waits for just any server that is starting.
RECOVERY_SECONDS = 20


def asynchronous_primary_returns_during_a_recovery(trial: Trial) -> None:
    """pgmahout_synchronous: off. A stopped standby misses the failover, and the new primary is slow to start again. Only
    that standby answers the old primary's gate."""
    cluster, old = trial.cluster, trial.primary
    absent, new = trial.standbys
    data = cluster.sql(new, "SHOW data_directory")

    def unit(host: str, *words: str) -> None:
        cluster.on(host, "systemctl", *words, cluster.unit, seconds=60)
    trial.fault(f"{absent} is stopped", lambda: unit(absent, "stop"))
    # A stop in order loses no row. The mask keeps the server from starting before the scene is set. Once
    # systemd has read the mask, it knows no ExecStop, and ends the WAL senders before they have sent everything.
    cluster.on(old, "sh", "-c", f"systemctl mask --no-reload {cluster.unit} && sync && systemctl stop {cluster.unit}",
               seconds=60)
    trial.power_off(old)
    trial.wait_for_writes()
    trial.fault(f"{new} is stopped", lambda: unit(new, "stop"))
    cluster.on(new, *AS_POSTGRES, "sh", "-c", HOLD_START, data)
    trial.boot(old)
    unit(new, "start", "--no-block")
    if not wait_for(lambda: bool(cluster.try_on(new, "cat", f"{data}/postmaster.pid")), trial.patience.flow):
        trial.wrong.append(f"{new} did not pass its gate")
    unit(absent, "start")
    unit(old, "unmask")
    unit(old, "start", "--no-block")
    if wait_for(lambda: old in cluster.primaries(), RECOVERY_SECONDS):
        trial.wrong.append(f"{old} is primary while {new} recovers")
    elif "is still starting, on timeline" not in cluster.on(old, "journalctl", "--boot", "--no-pager"):
        trial.wrong.append(f"something else kept {old} down: this proves nothing")
    trial.repair(new, f"{new} ends its recovery", lambda: cluster.on(new, *AS_POSTGRES, "sh", "-c", LET_START, data))
    trial.wait_for_writes()


def told_lost(cluster: Cluster, host: str) -> int:
    """The number of transactions that the journal of that host records as lost."""
    return sum(line["lost"]["transactions"] for line in cluster.journal(host) if "lost" in line)
