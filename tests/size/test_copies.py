"""Copies and rewinds that take longer than a slot lasts, a link holds or a disk allows."""

import re
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from drawlib import objects
from failoverlib import kinds, told
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.operations import expect, pgmahout
from failoverlib.throttles import MB, in_background, slow_link, slow_process
from load import set_on, steady_writes, table_of

pytestmark = pytest.mark.cluster(kinds.INITIAL)
SMALL_SLOTS = {"max_slot_wal_keep_size": "80MB", "max_wal_size": "48MB"}


def stop(trial, standby):
    trial.fault(f"{standby} stops", lambda: trial.cluster.on(standby, "systemctl", "stop", trial.cluster.unit, seconds=HANGS))


def copier(cluster, standby):
    return cluster.try_on(standby, "pgrep", "-aof", "bin/pg_basebackup")


def slot_state(cluster, primary, standby):
    return cluster.sql(primary, f"SELECT wal_status FROM pg_replication_slots WHERE slot_name = '{standby}'")


def expect_work(trial, standby, words):
    told.expect_status(trial, f"{standby} is {words}", lambda status: any(
        (each["id"], each["node"]) == ("node.working", standby) and re.search(words + r".*iB of .*iB/s, .* left", each["what"])
        for each in status["findings"]))


def test_a_copy_keeps_its_slot_while_it_replays_for_long(cluster, play):
    def writes_go_on(trial):
        standby, states = trial.standbys[0], set()
        with table_of(cluster, 100), set_on(cluster, trial.primary, **SMALL_SLOTS), ThreadPoolExecutor() as pool:
            stop(trial, standby)
            with steady_writes(cluster, trial.primary, 3), in_background(lambda: states.add(slot_state(cluster, trial.primary, standby)), 2):
                with slow_process(cluster, standby, "startup", MB):
                    clone = pool.submit(pgmahout, cluster, "clone", standby, "--replace", "--max-rate", "4M", "--yes", seconds=600)
                    expect_work(trial, standby, "copying")
                    wait_for(lambda: not copier(cluster, standby), HANGS)
                    expect_work(trial, standby, "replaying")
                    time.sleep(80)
                expect(trial, clone.result().code == 0, clone.result().said)
            expect(trial, "lost" not in states, f"its slot was {states}")
    play(writes_go_on)


def test_a_rewind_keeps_its_slot(cluster, play):
    def writes_go_on(trial):
        old, states = trial.primary, set()
        trial.power_off(old)
        trial.wait_for_writes()
        primary = cluster.primary()
        with table_of(cluster, 200), set_on(cluster, primary, max_slot_wal_keep_size="160MB", max_wal_size="48MB"):
            with slow_link(cluster, primary, 12 * MB):
                trial.boot(old)
                expect_work(trial, old, "a dry run of its rewind")
                with steady_writes(cluster, primary, 3), in_background(lambda: states.add(slot_state(cluster, primary, old)), 2):
                    expect(trial, wait_for(lambda: "rejoined" in (cluster.journal(old) or [{}])[-1], HANGS, 2), "it does not rejoin")
            expect(trial, "lost" not in states and cluster.journal(old)[-1].get("rejoined") == "rewind", f"{states} {cluster.journal(old)[-1]}")
    play(writes_go_on)


@contextmanager
def being_copied(trial, standby):
    cluster = trial.cluster
    with table_of(cluster, 160), ThreadPoolExecutor() as pool:
        stop(trial, standby)
        clone = pool.submit(pgmahout, cluster, "clone", standby, "--replace", "--max-rate", "4M", "--yes", seconds=600)
        expect_work(trial, standby, "copying")
        yield
        expect(trial, clone.result().code == 0 and "copied" in clone.result().said, clone.result().said)


def cut_off_for_a_while(trial, name):
    trial.fault(f"{name} is cut off", lambda: trial.cluster.lab("partition", name))
    time.sleep(25)
    trial.cluster.lab("heal")


@pytest.mark.parametrize("whose", ["controller", "node"])
def test_a_copy_survives_a_break_of_a_link(cluster, play, whose):
    def link_breaks(trial):
        standby = trial.standbys[0]
        with being_copied(trial, standby):
            before = copier(cluster, standby)
            cut_off_for_a_while(trial, standby if whose == "node" else whose)
            time.sleep(3)
            expect(trial, before and copier(cluster, standby) == before, "the copy has ended")
    play(link_breaks)


def test_a_rewind_survives_a_break_of_its_link(cluster, play):
    def link_breaks(trial):
        old = trial.primary
        trial.power_off(old)
        trial.wait_for_writes()
        with table_of(cluster, 150), slow_link(cluster, cluster.primary(), 10 * MB):
            trial.boot(old)
            expect_work(trial, old, "rewinding")
            cut_off_for_a_while(trial, old)
            expect(trial, wait_for(lambda: "rejoined" in cluster.journal(old)[-1], HANGS, 2), "it does not rejoin")
            expect(trial, cluster.journal(old)[-1].get("rejoined") == "rewind", f"{cluster.journal(old)[-1]}")
    play(link_breaks)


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


def test_an_automatic_copy_leaves_half_of_the_link(cluster, play):
    def data_are_gone(trial):
        standby = trial.standbys[0]
        with table_of(cluster, 130), slow_link(cluster, trial.primary, 8 * MB):
            directory = objects.data_directory(cluster, standby)
            told.follow(trial, "fence", standby)
            trial.fault("its data are removed", lambda: cluster.on(standby, "find", directory, "-mindepth", "1", "-delete"))
            told.follow(trial, "unfence", standby)
            wait_for(lambda: bool(copier(cluster, standby)), HANGS)
            rate = re.search(r"--max-rate=(\d+)", copier(cluster, standby))
            expect(trial, rate and 1000 < int(rate[1]) < 5000, f"it runs {copier(cluster, standby)}")
            wait_for(lambda: not copier(cluster, standby), HANGS)
    play(data_are_gone)


def test_a_disk_that_is_over_half_full_is_named_and_no_obstacle(cluster, play):
    def no_room_for_both(trial):
        standby = trial.standbys[0]
        with table_of(cluster, 400):
            cluster.sql(trial.primary, "CHECKPOINT")
            cluster.sql(standby, "CHECKPOINT")
            cluster.on(standby, "sh", "-ec", "fallocate -l $(($(df --output=avail -BM /var/lib | tr -dc 0-9) - 300))M /var/filler;"
                                             "systemctl restart pgmahout-heal")
            advice = told.expect_finding(trial, "disk.no_room_for_copy", standby, "MiB are free", "--discard-first")
            stop(trial, standby)
            refused = pgmahout(cluster, "clone", standby, "--replace", "--yes")
            expect(trial, refused.code != 0 and "--discard-first" in refused.said, refused.said)
            told.follow(trial, *(advice.partition("pgmahout ")[2].split() or ["status"]))
            cluster.on(standby, "rm", "/var/filler")
    play(no_room_for_both)
