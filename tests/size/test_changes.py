"""Failovers to servers that have much to replay."""

import pytest
from failoverlib import kinds, told
from failoverlib.cluster import HANGS
from failoverlib.operations import expect, pgmahout
from failoverlib.throttles import MB, slow_process
from load import write_wal

pytestmark = pytest.mark.cluster(kinds.INITIAL)


def expect_proven_failover(trial):
    change = told.last_change(trial)
    expect(trial, (change.get("origin"), change.get("loss")) == ("failover", "none"), f"the history says: {change}")


def test_the_standby_without_a_backlog_is_promoted(cluster, play):
    def one_is_behind(trial):
        behind, current = trial.standbys
        with slow_process(cluster, behind, "startup", 3 * MB):
            write_wal(cluster, trial.primary, 200)
            told.expect_status(trial, "a failover would take long", lambda status: (status["readiness"].get("failover_seconds") or 0) > 30, 25)
            trial.power_off(trial.primary)
            expect(trial, cluster.primary() == current, f"{behind} was promoted")
            trial.note("promoted")
            backlog = cluster.sql(behind, "SELECT pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn()")
            expect(trial, int(backlog) > 16 * MB, "the promotion has waited for the backlog")
            # Commits need a standby that streams. The old primary is back before the backlog is gone.
            trial.boot(trial.primary)
            trial.wait_for_writes()
        expect_proven_failover(trial)
    play(one_is_behind)


def test_a_restarted_standby_counts_with_the_wal_that_it_has_not_replayed(cluster, play):
    """Until its replay ends, nothing tells how much it has."""
    def only_the_slow_one_confirms(trial):
        slow, other = trial.standbys
        with slow_process(cluster, slow, "startup", 4 * MB):
            write_wal(cluster, trial.primary, 200)
            trial.fault(f"{other} is cut off from the primary", lambda: cluster.lab("partition", other, "--from", trial.primary))
            trial.wait_for_writes()
            told.follow(trial, "pause")
            trial.power_off(trial.primary)
            cluster.lab("heal")
            cluster.on(slow, "systemctl", "restart", cluster.unit, seconds=HANGS)
            pgmahout(cluster, "resume", "--yes")  # it fails for the lost node alone
            expect(trial, cluster.primary() == slow, f"{other} was promoted")
        trial.wait_for_writes()
        trial.boot(trial.primary)
        told.follow(trial, "resume")
    play(only_the_slow_one_confirms)
