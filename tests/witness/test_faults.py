"""Two servers and a witness that receives WAL, under the ledger."""

import time
from functools import partial

import pytest
from failoverlib import scenarios, told
from failoverlib.cluster import HANGS, wait_for
from steps import played
from third_host import (KEPT_WAL, THIRD, WITH_A_WITNESS, expect_takeover, leave_standby_behind, reconnect_standby,
                        standby_replays_the_witness)

# Far longer than a failover that works.
REFUSING_SECONDS = 25
pytestmark = pytest.mark.cluster(WITH_A_WITNESS)


@pytest.fixture
def play(cluster, tmp_path, request):
    def run(scenario, **words):
        named = partial(scenario, **words)
        named.__name__ = "".join(letter if letter.isalnum() else "_" for letter in request.node.name)
        cluster.forget_changes()
        played(cluster, named, tmp_path)
    return run


def host_of(trial, role):
    return {"primary": trial.primary, "standby": trial.standbys[0], "witness": THIRD}[role]


@pytest.mark.parametrize("role", ("primary", "standby", "witness"))
def test_clients_write_without_any_one_host(play, role):
    play(lambda trial: scenarios.power_loss(trial, host_of(trial, role)))


def expect_refusal(trial, cause):
    time.sleep(REFUSING_SECONDS)
    assert trial.cluster.sql(trial.standbys[0], "SELECT pg_is_in_recovery()") == "t"
    told.expect_finding(trial, "witness.not_vouching", THIRD, cause)


def test_the_standby_replays_what_only_the_witness_has(play):
    play(standby_replays_the_witness)


def test_a_rebooted_witness_still_vouches(play):
    def scenario(trial):
        leave_standby_behind(trial)
        trial.power_off(trial.primary, THIRD)
        reconnect_standby(trial)
        trial.boot(THIRD)
        expect_takeover(trial)
    play(scenario)


def test_a_wiped_witness_vouches_for_nothing(play):
    def scenario(trial):
        leave_standby_behind(trial)
        trial.power_off(trial.primary)
        trial.cluster.on(THIRD, "sh", "-ec", f"systemctl stop pgmahout-guard; rm -r {KEPT_WAL}*; systemctl start pgmahout-guard")
        reconnect_standby(trial)
        expect_refusal(trial, "no WAL")
        trial.boot(trial.primary)
    play(scenario)


def test_a_full_witness_vouches_once_it_has_room(play):
    def scenario(trial):
        leave_standby_behind(trial)
        trial.cluster.lab("diskfull", THIRD, KEPT_WAL, "--for-good")
        trial.cluster.on(trial.primary, "runuser", "-u", "postgres", "--", "psql", "-c", "SELECT pg_switch_wal()")
        time.sleep(3)
        trial.power_off(trial.primary)
        reconnect_standby(trial)
        expect_refusal(trial, "full")
        trial.cluster.lab("diskfree", THIRD)
        expect_takeover(trial)
    play(scenario)


@pytest.mark.parametrize("cut", ("primary", "standby", "witness", "primary standby", "primary witness", "standby witness"))
def test_clients_write_in_a_partition(play, cut):
    """One host is cut off from all, or two from each other."""
    def scenario(trial):
        host, *other = (host_of(trial, role) for role in cut.split())
        trial.fault(f"partition of {cut}", lambda: trial.cluster.lab("partition", host, *(["--from", *other] if other else [])))
        time.sleep(10)
        trial.wait_for_writes()
        trial.repair(host, "it ends", lambda: trial.cluster.lab("heal"))
    play(scenario)


def test_three_hosts_that_are_all_apart_come_together_again(play):
    def scenario(trial):
        def cut():
            for host in trial.cluster.servers:
                trial.cluster.lab("partition", host, "--from", *trial.cluster.others(host))
        trial.fault("no host reaches another", cut)
        time.sleep(REFUSING_SECONDS)
        assert trial.cluster.sql(trial.standbys[0], "SELECT pg_is_in_recovery()") == "t"
        trial.repair(trial.primary, "it ends", lambda: trial.cluster.lab("heal"))
    play(scenario)


def test_a_killed_pgpool_leaves_no_memory_behind(play):
    """Three leftovers would fill the witness's memory."""
    def scenario(trial):
        def makers():
            """Of the segments that the host and Pgpool-II see."""
            listed = trial.cluster.try_on(THIRD, "sh", "-ec", "cat /proc/sysvipc/shm; "
                                          "nsenter -i -t $(systemctl show -P MainPID pgpool2) cat /proc/sysvipc/shm")
            return {row.split()[4] for row in (listed or "").splitlines()} - {"cpid"}

        before = makers()
        trial.fault("its Pgpool-II is killed", lambda: trial.cluster.on(THIRD, "systemctl", "kill", "-s", "KILL", "pgpool2"))
        assert wait_for(lambda: makers() - before, HANGS)
        assert before and before.isdisjoint(makers())
    play(scenario)
