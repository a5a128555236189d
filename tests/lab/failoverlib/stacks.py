"""From one stack to the other while clients write, and what site.yml changes under Patroni."""

from __future__ import annotations

import os
import signal
import subprocess
from pathlib import Path

from failoverlib import scenarios, site, watch
from failoverlib.cluster import ROOT, Cluster, Failed, wait_for
from failoverlib.lab import FATAL, play_site, run_playbook
from failoverlib.operations import OK, expect, pgmahout
from failoverlib.trial import Trial

# A tracer (request 16 attaches) holds a process until it is killed. systemd would wake one that SIGSTOP holds.
HOLD = """import ctypes, os, sys
assert ctypes.CDLL(None).ptrace(16, int(sys.argv[1]), None, None) == 0
while os.WIFSTOPPED(os.waitpid(int(sys.argv[1]), 0)[1]): pass"""


def playbook(cluster: Cluster, *words: str, code: int = 0) -> str:
    done = run_playbook(cluster, *words)
    if done.returncode != code:
        raise Failed("; ".join([f"{words[0]} ended with {done.returncode}", *FATAL.findall(done.stdout)]))
    return done.stdout


def converted(trial: Trial) -> None:
    """To the other stack."""
    cluster = trial.cluster
    cluster.stack = "pgpool" if cluster.stack == "patroni" else "patroni"
    cluster.write("zzz_stack", f"pgmahout_stack: {cluster.stack}\n")
    trial.fault(f"conversion to {cluster.stack}",
                lambda: playbook(cluster, "playbooks/convert.yml", "-e", f"confirm={cluster.stack}"))
    site.verified(cluster)
    if cluster.stack == "pgpool":
        _expect_no_trace_of_patroni(trial)


def run_until(cluster: Cluster, line: str, *words: str | Path) -> None:
    """Kills the command and its children as soon as it prints that line."""
    with subprocess.Popen(cluster.argv("run", "--", "env", "PYTHONUNBUFFERED=1", *words), cwd=ROOT, text=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          start_new_session=True) as running:
        for said in running.stdout:
            print(said, end="")
            if said.startswith(line):
                return os.killpg(running.pid, signal.SIGKILL)
    raise Failed(f"it ended with {running.returncode} before {line}")


def _expect_no_trace_of_patroni(trial: Trial) -> None:
    find = ("find /etc/pgmahout /etc/systemd/system /var/lib/pgmahout-etcd/ -mindepth 1 "
            "-name '*patroni*' -o -name '*etcd*' -o -name 'member*' | grep 'pgmahout'; :")
    for host in trial.cluster.names:
        left = trial.cluster.on(host, "sh", "-c", find)
        expect(trial, not left, f"{host} still has {left.split()}")


def patroni_restarted_asks_for_nothing(trial: Trial) -> None:
    """A restarted Patroni drops the recovery targets from the file of a primary that it promoted."""
    cluster, host = trial.cluster, trial.primary
    trial.fault(f"Patroni on {host} is killed",
                lambda: cluster.on(host, "systemctl", "kill", "--kill-whom=main", "--signal=KILL", cluster.unit))

    def is_marked() -> bool:
        pgmahout(cluster, "reload", "--yes")
        return cluster.sql(host, "SELECT pending_restart FROM pg_settings WHERE name = 'recovery_target'") == "t"

    expect(trial, wait_for(is_marked, 30, 2), "PostgreSQL marked nothing: this proves nothing")
    for words in (("reload", "--yes"), ("verify", "--settle", "20")):
        ended = pgmahout(cluster, *words)
        expect(trial, ended.code == OK and "recovery_target" not in ended.said, f"{words[0]}: {ended.code} {ended.said}")
    started = cluster.sql(host, "SELECT pg_postmaster_start_time()")
    # The role asks the server only after it has reloaded a file.
    cluster.on(host, "sh", "-ec", "sed -i '$a # by hand' /etc/postgresql/*/main/pg_hba.conf")
    play_site(cluster, "--tags=postgresql", "-e", "pgmahout_restart_primary=true")
    expect(trial, cluster.sql(host, "SELECT pg_postmaster_start_time()") == started, f"a playbook restarted {host}")


def patroni_hangs_in_its_stop(trial: Trial) -> None:
    """A SIGTERM in the middle of its loop can do that. A restart meets it beside a server, and a rejoin without one."""
    cluster, host = trial.cluster, trial.bystander()

    def hang() -> None:
        patroni = cluster.on(host, "systemctl", "show", "-P", "MainPID", cluster.unit)
        cluster.on(host, "systemd-run", "--collect", "python3", "-c", HOLD, patroni)
        expect(trial, wait_for(lambda: "tracing stop" in cluster.on(host, "cat", f"/proc/{patroni}/status"), 10),
               "Patroni is not held: this proves nothing")

    trial.fault(f"Patroni hangs on {host}, and is restarted", hang)
    cluster.on(host, "systemctl", "restart", cluster.unit, seconds=120)
    trial.fault(f"Patroni hangs on {host}, which is rejoined", hang)
    cluster.on(host, "sh", "-c", f"kill -QUIT {scenarios.postmaster(cluster, host)}")
    ended = pgmahout(cluster, "rejoin", host, "--yes")
    expect(trial, ended.code == OK, f"rejoin: {ended.code} {ended.said}")


def machine_replaced(trial: Trial) -> None:
    """A new machine replaces a standby and its etcd member."""
    cluster, host = trial.cluster, trial.bystander()
    trial.power_off(host)
    cluster.lab("renew", host)
    cluster.lab("pin")
    playbook(cluster, "playbooks/replace_node.yml", "-e", f"node={host}")
    watch.refresh(cluster)
    trial.watch.probe(host)
