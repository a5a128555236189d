"""Faults of what a failover depends on: logins, host keys, sudo, the agent, disks, our services."""

from __future__ import annotations

import time

from failoverlib.cluster import AS_POSTGRES
from failoverlib.scenarios import AWAY_SECONDS, kill_postmaster
from failoverlib.trial import Trial


def ssh_refused(trial: Trial) -> None:
    """The old primary's machine runs, but no node can log in to fence it."""
    cluster, host = trial.cluster, trial.primary
    cluster.on(host, "systemctl", "stop", "ssh.socket", "ssh.service")
    trial.note(f"sshd of {host} is stopped")
    kill_postmaster(trial)
    trial.wait_for_writes()
    trial.repair(host, f"sshd of {host} is started",
                 lambda: cluster.on(host, "systemctl", "start", "ssh.service"))


def crash_on_full_disk(trial: Trial) -> None:
    """No room for the server to start again in place, nor for the record that it is fenced."""
    cluster, host = trial.cluster, trial.primary
    data = cluster.sql(host, "SHOW data_directory")
    # An etcd that dies of the full disk gives back what it had reserved.
    cluster.lab("diskfull", host, data, "--for-good")
    trial.note(f"the disk of {host} is full")
    kill_postmaster(trial)
    trial.wait_for_writes()
    if cluster.primary() == host:
        trial.wrong.append(f"{host} was restarted in place")
    time.sleep(AWAY_SECONDS)
    trial.repair(host, f"{host} has room again", lambda: cluster.lab("diskfree", host))


def escalation_in_the_dark(trial: Trial) -> None:
    """The last host takes the virtual IP, and must not wait for the unreachable hosts."""
    cluster, host = trial.cluster, trial.primary
    trial.power_off(*trial.standbys)
    begun = time.monotonic()
    cluster.on(host, *AS_POSTGRES, "/usr/libexec/pgmahout/escalation")
    trial.note(f"escalation ended after {time.monotonic() - begun:.2f} s")
    for other in trial.standbys:
        trial.boot(other)
    trial.wait_for_writes()
