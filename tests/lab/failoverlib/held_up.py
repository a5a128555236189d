"""What holds up a replay or a disk, while every process and the network live."""

from __future__ import annotations

import subprocess
from contextlib import ExitStack

from failoverlib import told
from failoverlib.cluster import AS_POSTGRES, HANGS, Failed, wait_for
from failoverlib.trial import Trial

IS_HELD_UP = "SELECT wait_event ~ '^(relation|RecoveryConflict)' FROM pg_stat_activity WHERE backend_type = 'startup'"


def _set(trial: Trial, host: str, change: str) -> None:
    trial.cluster.sql(host, f"ALTER SYSTEM {change}")
    trial.cluster.sql(host, "SELECT pg_reload_conf()")


def in_use_reports_on_the_standbys(trial: Trial) -> None:
    """Both replays wait for a reader's lock or snapshot, and would do so for ever."""
    cluster = trial.cluster
    cluster.psql(trial.primary, "ledger", "CREATE TABLE reported (i int)")
    with ExitStack() as reports:
        for host in trial.standbys:
            _set(trial, host, "SET max_standby_streaming_delay = -1")
            words = cluster.argv("exec", host, "--", *AS_POSTGRES, "psql", "-X", "-d", "ledger", "-c",
                                 "SELECT count(*), pg_sleep(600) FROM reported")
            report = reports.enter_context(subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            reports.callback(report.kill)
        sleeps = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
        wait_for(lambda: all(cluster.sql(host, sleeps) == "1" for host in trial.standbys), HANGS)
        cluster.psql(trial.primary, "ledger", "DROP TABLE reported")
        if not wait_for(lambda: all(cluster.sql(host, IS_HELD_UP) == "t" for host in trial.standbys), 30):
            raise Failed("the reports do not hold up the replay")
        trial.power_off(trial.primary)
        trial.wait_for_writes()
    for host in trial.standbys:
        _set(trial, host, "RESET max_standby_streaming_delay")
    trial.boot(trial.primary)


def in_use_disk_hangs(trial: Trial) -> None:
    """The primary cannot store a fence, and must write nothing when its disk wakes."""
    cluster, host = trial.cluster, trial.primary
    trial.fault(f"the disk of {host} hangs", lambda: cluster.lab("diskhang", host))
    trial.wait_for_writes()
    told.expect_status(trial, f"something is wrong with {host}", lambda status: any(
        each["node"] == host and each["id"] in ("disk.hangs", "node.silent") for each in status["findings"]))
    trial.repair(host, "it wakes", lambda: cluster.lab("diskwake", host))
    told.expect_ready(trial)
    told.expect_replaced(trial)
