"""Brings about what status can find, and then does what status advises. Commands are taken from the printed text."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from failoverlib import told
from failoverlib.cluster import AS_POSTGRES, Failed
from failoverlib.operations import expect
from failoverlib.trial import Trial


def _advised(trial: Trial, finding: str, node: str, pattern: str) -> str:
    """The part of the finding's remedy that matches."""
    remedy = told.expect_finding(trial, finding, node)
    if not (found := re.search(pattern, remedy)):
        raise Failed(f"the remedy of {finding} has no {pattern}: {remedy}")
    trial.note(f"following: {found[0]}")
    return found[0]


def _run_pgmahout(trial: Trial, finding: str, node: str) -> None:
    told.follow(trial, *_advised(trial, finding, node, r"pgmahout \w+( postgres\d)?").split()[1:])
    told.expect_gone(trial, finding, node)


def remedies_of_a_standby(trial: Trial) -> None:
    cluster, host = trial.cluster, trial.bystander()
    trial.fault("failover is paused", lambda: told.follow(trial, "pause"))
    _run_pgmahout(trial, "failover.paused", "")
    told.follow(trial, "fence", host)
    _run_pgmahout(trial, "node.held", host)
    told.expect_ready(trial)

    trial.fault(f"the disk of {host} hangs", lambda: cluster.lab("diskhang", host))
    _advised(trial, "disk.hangs", host, "resume or repair the storage")
    cluster.lab("diskwake", host)
    told.expect_ready(trial)


def remedies_of_logins(trial: Trial) -> None:
    cluster, host = trial.cluster, trial.bystander()
    role = cluster.sql(trial.primary, "SELECT DISTINCT usename FROM pg_stat_replication")
    with _session(trial, trial.primary, f'ALTER ROLE "{role}" CONNECTION LIMIT 50', "BEGIN; LOCK pg_authid IN SHARE MODE"):
        told.expect_finding(trial, "logins.broken", trial.primary, "lock timeout", "remove the cause")
    told.expect_gone(trial, "logins.broken", trial.primary)
    limit = cluster.sql(trial.primary, f"SELECT rolconnlimit FROM pg_roles WHERE rolname = '{role}'")
    expect(trial, limit == "-1", f"the limit of {role} is {limit}")

    rules = cluster.sql(host, "SHOW hba_file")
    reload = f"pkill -HUP -F {cluster.sql(host, 'SHOW external_pid_file')}"
    trial.fault(f"{host} rejects local logins", lambda: cluster.on(
        host, "sh", "-ec", f"sed -i '1i local all pgmahout_node,postgres reject' {rules}; {reload}"))
    told.expect_finding(trial, "server.rejects", host, "pg_hba.conf rejects", "remove the cause")
    cluster.on(host, "sh", "-ec", f"sed -i 1d {rules}; {reload}")
    trial.watch.probe(host)
    told.expect_ready(trial)


@contextmanager
def _session(trial: Trial, host: str, *statements: str) -> Iterator[None]:
    """A session that stays open after those statements."""
    with subprocess.Popen(trial.cluster.argv("exec", host, "--", *AS_POSTGRES, "psql", "-Xq"), stdin=subprocess.PIPE,
                          text=True) as psql:
        trial.fault("; ".join(statements), lambda: print(*statements, "", sep=";\n", file=psql.stdin, flush=True))
        yield
