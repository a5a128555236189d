"""The commands on a cluster with a witness. The tests are one story."""

import json
import sys

import pytest
from failoverlib import scenarios, site, told
from failoverlib.cluster import HANGS, STACK, run, wait_for
from failoverlib.newer_packages import CLIENT, SERVER, Releases
from failoverlib.operations import REFUSED, invalid, pgmahout
from steps import changed, is_healthy, played
from third_host import KEPT_WAL, THIRD, WITH_A_WITNESS, succeeds, third_in_status

NO_FAULT = {"PrimaryChanged", "Heartbeat"}
with_wal = pytest.mark.skipif(STACK != "pgpool", reason="with Patroni the witness only votes")
pytestmark = pytest.mark.cluster(WITH_A_WITNESS)


def test_status_verify_and_diagnose_find_no_fault(cluster):
    is_healthy(cluster)
    site.verified(cluster)
    status = succeeds(cluster, "status", "--json")
    assert not invalid(status, "status.json")
    third = status.document()["nodes"][-1]
    assert (third["role"], third["state"]) == ("witness", "streaming" if STACK == "pgpool" else "voting")
    succeeds(cluster, "diagnose", "--all")
    assert not cluster.try_on(THIRD, "pgrep", "-x", "postgres")


@pytest.mark.parametrize("words", (("switchover", "--to", THIRD), ("failover", "--to", THIRD), ("clone", THIRD),
                                   ("attach", THIRD), ("restart", THIRD), ("restore", "--latest", "--on", THIRD)))
def test_a_command_for_servers_refuses_the_witness(cluster, words):
    ended = pgmahout(cluster, *words, "--yes")
    assert ended.code == REFUSED and "it is the witness" in " ".join(ended.said.split()), ended.said


def test_planned_changes(cluster, tmp_path):
    def planned(trial):
        for command in ("switchover", "reload", "restart"):
            trial.fault(command, lambda command=command: changed(cluster, command))
    played(cluster, planned, tmp_path)


@pytest.mark.skipif(STACK != "patroni", reason="test_faults.py has these")
def test_with_patroni_the_witness_votes_and_confirms_nothing(cluster, tmp_path):
    def primary_lost(trial):
        trial.power_off(trial.primary)
        assert cluster.primary() == trial.standbys[0]
        told.expect_finding(trial, "synchronous.blocked", trial.standbys[0])
        trial.boot(trial.primary)
    played(cluster, lambda trial: scenarios.power_loss(trial, THIRD), tmp_path)
    played(cluster, primary_lost, tmp_path)
    for command in ("fence", "unfence"):
        changed(cluster, command, THIRD)
    assert wait_for(lambda: third_in_status(cluster)["state"] == "voting", HANGS)


def alerts(cluster):
    ask = f"import urllib.request as u; print(u.urlopen('http://{cluster.nodes[0].address}:9090/api/v1/alerts').read().decode())"
    return {each["labels"]["alertname"] for each in json.loads(
        run(*cluster.argv("run", "--", sys.executable, "-c", ask)).stdout)["data"]["alerts"]}


@with_wal
def test_clients_write_beside_a_full_or_fenced_witness_and_are_warned(cluster, tmp_path):
    def harmed(trial):
        assert wait_for(lambda: alerts(cluster) <= NO_FAULT, HANGS, 3), alerts(cluster)
        trial.fault("its disk is full", lambda: cluster.lab("diskfull", THIRD, KEPT_WAL, "--for-good"))
        try:
            assert wait_for(lambda: "FailoverNotReady" in alerts(cluster), 2 * told.WITHIN_A_MINUTE, 3), alerts(cluster)
            assert "witness.not_vouching" in pgmahout(cluster, "diagnose", "--all", "--json").said
        finally:
            cluster.lab("diskfree", THIRD)
        changed(cluster, "fence", THIRD)
        told.expect_not_ready(trial, "failover", THIRD)
        changed(cluster, "unfence", THIRD)
        told.expect_ready(trial)
    played(cluster, harmed, tmp_path)


def test_a_drill(cluster):
    is_healthy(cluster)
    cluster.forget_changes()
    report = succeeds(cluster, "drill", "crash", "--rounds", "1", "--yes-break", "pgmahout", "--json").document()
    assert [(each["healthy"], each["remarks"]) for each in report["rounds"]] == [(True, [])]


def test_the_cluster_goes_back_to_a_mark(cluster):
    is_healthy(cluster)
    assert wait_for(lambda: pgmahout(cluster, "backup").code == 0, HANGS, 3)
    cluster.sql(cluster.primary(), "CREATE TABLE kept AS SELECT 1 AS n")
    succeeds(cluster, "backup", "mark", "before")
    cluster.sql(cluster.primary(), "DROP TABLE kept")
    succeeds(cluster, "restore", "--to-name", "before", "--yes")
    is_healthy(cluster)
    assert cluster.sql(cluster.primary(), "SELECT n FROM kept") == "1"
    site.verified(cluster)


def test_an_update(cluster, tmp_path):
    releases = Releases(cluster, tmp_path)
    releases.open_source()
    releases.publish((SERVER, CLIENT), "newer")
    played(cluster, lambda trial: trial.fault("update", lambda: succeeds(cluster, "update", "--yes", seconds=1200)), tmp_path)
    assert all("+newer" in cluster.on(host, "dpkg-query", "-W", CLIENT) for host in cluster.names)


def test_an_upgrade_to_the_next_major_version(cluster, tmp_path):
    played(cluster, lambda trial: trial.fault("upgrade", lambda: succeeds(
        cluster, "upgrade", "--to", "17", "--yes", seconds=1200)), tmp_path)
    succeeds(cluster, "upgrade", "finish", "--yes", seconds=1200)
    cluster.configure("pgmahout_postgresql_version: 17\n")
    assert third_in_status(cluster)["state"] in ("streaming", "voting")
    if STACK == "pgpool":
        assert "/17/" in cluster.on(THIRD, "pgrep", "-a", "pg_receivewal")
        played(cluster, lambda trial: scenarios.power_loss(trial, trial.primary), tmp_path)


def test_the_witness_has_never_run_out_of_memory(cluster):
    limit = cluster.limit_memory()
    assert "536870912\n" in [path.read_text() for name in ("memory.max", "memory.limit_in_bytes") for path in limit.glob(name)]
    events = next(path for name in ("memory.events", "memory.oom_control") for path in limit.glob(name))
    assert "oom_kill 0" in events.read_text().splitlines()
