"""Failovers, switchovers and restarts of servers that have much to replay or to write."""

import time
from contextlib import ExitStack

import pytest
from failoverlib import kinds, told
from failoverlib.cluster import HANGS, STACK, wait_for
from failoverlib.operations import expect, pgmahout
from failoverlib.throttles import MB, slow_disk, slow_process
from load import table_of, write_wal
from steps import changed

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


@pytest.mark.skipif(STACK == "patroni", reason="Patroni promotes on the node itself")
def test_a_long_promotion_outlasts_its_failover(cluster, play):
    def failover_of(host):
        return cluster.try_on(host, "pgrep", "-f", "^/usr/libexec/pgmahout/failover").split()

    def both_are_behind(trial):
        with ExitStack() as slow:
            for host in trial.standbys:
                slow.enter_context(slow_process(cluster, host, "startup", 2 * MB))
            write_wal(cluster, trial.primary, 240)
            trial.power_off(trial.primary)
            time.sleep(75)
            told.expect_status(trial, "the replay's progress", lambda status: any(
                each["id"] == "node.working" and "before its promotion" in each["what"] and " left" in each["what"]
                for each in status["findings"]), 10)
            for host in trial.standbys:
                cluster.on(host, "systemctl", "kill", "--signal=KILL", "pgmahout-heal")
                if processes := failover_of(host):
                    cluster.try_on(host, "kill", "-KILL", *processes)
        trial.wait_for_writes()
        expect(trial, wait_for(lambda: told.last_change(trial).get("origin") == "failover", 30, 3), "it counts as made by hand")
        expect_proven_failover(trial)
        trial.boot(trial.primary)
    play(both_are_behind)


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


def test_a_switchover_waits_for_a_long_last_checkpoint(cluster, play):
    def much_is_left_to_write(trial):
        earlier = len(cluster.journal(trial.primary))
        # No checkpoint but the last writes an unlogged table.
        with table_of(cluster, 100, "UNLOGGED"):
            cluster.sql(trial.primary, "CHECKPOINT")
            with slow_process(cluster, trial.primary, "checkpointer", 4 * MB):
                trial.fault("switchover", lambda: changed(cluster, "switchover", "--allow-unlogged-loss"))
            told.expect_replaced(trial)
            ways = [each["rejoined"] for each in cluster.journal(trial.primary)[earlier:] if "rejoined" in each]
            expect(trial, "rewind" not in ways, "the old primary was crashed and rewound")
    assert play(much_is_left_to_write).gap > 15


def test_a_restart_waits_for_a_standby_that_writes_for_over_a_minute(cluster, play):
    def much_is_dirty(trial):
        standby = trial.standbys[0]
        with slow_process(cluster, standby, "checkpointer", MB), table_of(cluster, 75):
            cluster.sql(trial.primary, "CHECKPOINT")
            trial.fault("restart", lambda: expect(trial, changed(cluster, "restart", standby).seconds > 60, "this proves nothing"))
    play(much_is_dirty)


def test_a_slow_disk_drops_no_standby(cluster, play):
    def senders(trial):
        return cluster.sql(trial.primary, "SELECT array_agg(pid ORDER BY pid) FROM pg_stat_replication")

    def one_sync_takes_seconds(trial):
        before = senders(trial)
        with slow_disk(cluster, trial.standbys[0], 2 * MB):
            trial.fault("a burst of writes", lambda: write_wal(cluster, trial.primary, 48))
            time.sleep(30)
        expect(trial, senders(trial) == before, "a standby was dropped")
    play(one_sync_takes_seconds)
