"""Faults during a failover: of the node that runs it, and of the returning primary."""

from __future__ import annotations

import subprocess
import time
from contextlib import ExitStack

from failoverlib.cluster import AS_POSTGRES
from failoverlib.trial import Trial

# Kills that program, all its processes at once, as soon as the journal says that the step is done, or
# 0.05 s after it was seen within a minute; prints their numbers.
HUNTER = """
import os, sys, time
end = time.monotonic() + 60
journal = '/var/lib/pgmahout/journal.jsonl'
before = os.path.getsize(journal) if os.path.exists(journal) else 0

def said():
    try:
        with open(journal) as file:
            file.seek(before)
            return file.read()
    except OSError:
        return ''

def wait_for(step):
    if not step:
        return time.sleep(0.05)
    while f'"step":"{step}"' not in said() and time.monotonic() < end:
        time.sleep(0.001)

def processes():
    for pid in filter(str.isdigit, os.listdir('/proc')):
        try:
            with open(f'/proc/{pid}/cmdline') as file:
                if file.read().replace('\\0', ' ').startswith(sys.argv[1] + ' '):
                    yield int(pid)
        except OSError:
            pass

while time.monotonic() < end:
    if any(processes()):
        wait_for(sys.argv[2])
        killed = list(processes())
        for pid in killed:
            try:
                os.kill(pid, 9)
            except ProcessLookupError:
                pass
        sys.exit(print(*killed))
    time.sleep(0.002)
"""


def failover_killed(trial: Trial, step: str) -> None:
    """The primary's host loses power, and the failover process is killed."""
    words = trial.cluster.argv("exec", trial.leader, "--", "python3", "-c", HUNTER,
                               "/usr/libexec/pgmahout/failover", step)
    with subprocess.Popen(words, stdout=subprocess.PIPE, text=True) as hunter:
        trial.power_off(trial.primary)
        said = hunter.communicate(timeout=90)[0].strip()
    if said:
        trial.note(f"kill -9 of failover ({said}) on {trial.leader}")
    else:
        trial.wrong.append("no failover ran that could be killed")
    trial.wait_for_writes()
    trial.boot(trial.primary)


def patroni_gate_killed(trial: Trial) -> None:
    """The primary's host loses power, and each standby's first gate is killed while it holds the leader's key."""
    with ExitStack() as running:
        hunters = [running.enter_context(subprocess.Popen(
            trial.cluster.argv("exec", host, "--", "python3", "-c", HUNTER, "/usr/libexec/pgmahout/guard promotion", ""),
            stdout=subprocess.PIPE, text=True)) for host in trial.standbys]
        trial.power_off(trial.primary)
        killed = [hunter.communicate(timeout=90)[0].strip() for hunter in hunters]
    trial.note(f"kill -9 of the gates {killed}")
    if not any(killed):
        trial.wrong.append("no gate ran that could be killed")
    trial.wait_for_writes()
    trial.boot(trial.primary)


def failover_killed_after_promote(trial: Trial) -> None:
    failover_killed(trial, "promote")


def old_primary_returns_during_failover(trial: Trial) -> None:
    """Its machine is back while it is being replaced."""
    _returns_after(trial, 3.5)


def _returns_after(trial: Trial, seconds: float) -> None:
    trial.power_off(trial.primary)
    time.sleep(seconds)
    trial.boot(trial.primary)
    trial.wait_for_writes()


def failover_by_two_leaders(trial: Trial) -> None:
    """Two nodes believe that they lead, and both run the failover, besides Pgpool-II itself."""
    cluster, old = trial.cluster, trial.cluster.node(trial.primary)
    data = cluster.sql(trial.primary, "SHOW data_directory")
    trial.power_off(trial.primary)

    def call(host: str) -> None:
        mine = cluster.node(host)
        words = (old.number, old.address, 5432, data, mine.number, mine.address, old.number,
                 old.number, 5432, data, old.address, 5432)
        cluster.try_on(host, *AS_POSTGRES, "/usr/libexec/pgmahout/failover", *map(str, words),
                       seconds=60)
        trial.note(f"failover on {host} has ended")

    cluster.everywhere(call, trial.standbys)
    trial.wait_for_writes()
    trial.boot(trial.primary)
