"""A copy that takes long."""

import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from failoverlib import kinds, told
from failoverlib.cluster import AS_POSTGRES, HANGS
from failoverlib.operations import expect, pgmahout
from failoverlib.throttles import in_background
from load import table_of

pytestmark = pytest.mark.cluster(kinds.INITIAL)


def stop(trial, standby):
    trial.fault(f"{standby} stops", lambda: trial.cluster.on(standby, "systemctl", "stop", trial.cluster.unit, seconds=HANGS))


def expect_work(trial, standby, words):
    told.expect_status(trial, f"{standby} is {words}", lambda status: any(
        (each["id"], each["node"]) == ("node.working", standby) and re.search(words + r".*iB of .*iB/s, .* left", each["what"])
        for each in status["findings"]))


@contextmanager
def being_copied(trial, standby):
    cluster = trial.cluster
    with table_of(cluster, 160), ThreadPoolExecutor() as pool:
        stop(trial, standby)
        clone = pool.submit(pgmahout, cluster, "clone", standby, "--replace", "--max-rate", "4M", "--yes", seconds=600)
        expect_work(trial, standby, "copying")
        yield
        expect(trial, clone.result().code == 0 and "copied" in clone.result().said, clone.result().said)


def test_a_copy_confirms_no_commit(cluster, play):
    """It flushes each WAL file that is finished, but no failover could use that."""
    def only_the_copy_receives_wal(trial):
        standby, other = trial.standbys
        with being_copied(trial, standby):
            receiver = cluster.sql(other, "SELECT pid FROM pg_stat_wal_receiver")
            trial.fault(f"{other} receives nothing", lambda: cluster.on(other, "kill", "-STOP", receiver))
            with in_background(lambda: cluster.sql(trial.primary, "SELECT pg_switch_wal()"), 1):
                said = cluster.try_on(trial.primary, *AS_POSTGRES, "timeout", "5", "psql", "-Xc", "COMMENT ON TABLE bulk IS 'alone'")
                cluster.on(other, "kill", "-CONT", receiver)
            expect(trial, not said, "the commit was confirmed")
    play(only_the_copy_receives_wal)
