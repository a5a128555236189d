"""Situations that users have met, before the judge of the drawn faults. Each asks for more than that judge does."""

import threading
import time

import pytest
from drawlib import faults, judge, objects
from drawlib.faults import Fault
from failoverlib import kinds, told
from failoverlib.cluster import AS_POSTGRES, LEDGER_PASSWORD, STACK, run, wait_for
from failoverlib.operations import REFUSED, expect, pgmahout
from steps import played

pytestmark = pytest.mark.cluster(kinds.INITIAL)
ROTTEN = "CREATE TABLE rotten AS SELECT generate_series(1, 1000) AS id; CHECKPOINT"


def passes(cluster, directory, scenario):
    figures = played(cluster, scenario, directory, routes=("haproxy", "pooler"))
    cluster.hurt = False
    return figures


def on(trial, hosts, script):
    return lambda: trial.cluster.everywhere(lambda host: trial.cluster.on(host, "sh", "-ec", script, seconds=60), hosts)


def heals_by_itself(trial, fault, power_loss=False):
    judge.judge(trial, fault, power_loss, with_person=False)


def client(cluster, host, port, statement):
    return run(*cluster.argv("run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", "PGCONNECT_TIMEOUT=5", "timeout", "10",
                             "psql", "-XAtq", "-h", host, "-p", port, "-U", "ledger", "-c", statement)).stdout.strip()


def test_stopped_guard_takes_no_client_away(cluster, tmp_path):
    def guard_is_stopped(trial):
        trial.fault("the guard stops", on(trial, [trial.primary], "systemctl stop pgmahout-heal pgmahout-guard"))
        time.sleep(12)
        for node in cluster.nodes:
            expect(trial, client(cluster, node.address, 6432, "SELECT pg_is_in_recovery()") == "f", f"{node.name} is closed")
        trial.repair("", "the guard starts", on(trial, [trial.primary], "systemctl start pgmahout-heal pgmahout-guard"))

    assert max(passes(cluster, tmp_path, guard_is_stopped).gap_by_route.values()) < 2


@pytest.mark.skipif(STACK != "patroni", reason="needs Patroni")
def test_patroni_whose_loop_hangs_is_started_anew(cluster, tmp_path):
    def its_sessions_are_suspended(trial):
        standby = trial.standbys[0]

        def patroni():
            return cluster.on(standby, "systemctl", "show", "-P", "MainPID", cluster.unit)

        before = patroni()
        sessions = cluster.sql(standby, "SELECT string_agg(pid::text, ' ') FROM pg_stat_activity WHERE application_name = 'Patroni heartbeat'")
        trial.fault("the session of Patroni's loop hangs", on(trial, [standby], f"kill -STOP {sessions}"))
        expect(trial, wait_for(lambda: patroni() not in (before, "0"), 120, 2), "Patroni was left hanging")
        expect(trial, cluster.try_on(standby, "ps", "-o", "state=", "-p", sessions) == "T", "the server was restarted")
        cluster.try_on(standby, "kill", "-CONT", sessions)

    assert max(passes(cluster, tmp_path, its_sessions_are_suspended).gap_by_route.values()) < 5


def test_reload_of_haproxy_refuses_nobody(cluster):
    host = cluster.others(cluster.primary())[0]
    loop = (f"for each in $(seq 60); do PGPASSWORD={LEDGER_PASSWORD} psql -XAtq -h {cluster.node(host).address} -p 5000 "
            "-U ledger -c 'SELECT pg_is_in_recovery()'; done")
    reloads = threading.Timer(0.5, lambda: [cluster.on(host, "sh", "-c", "systemctl reload pgmahout-proxy; sleep 1") for _ in range(2)])
    reloads.start()
    said = run(*cluster.argv("run", "--", "sh", "-c", loop)).stdout
    reloads.join()
    assert said.split() == ["f"] * 60
    cluster.hurt = False


def test_large_result_passes_a_narrow_link(cluster):
    primary = cluster.primary()
    device = cluster.on(primary, "sh", "-c", f"ip -o addr | awk '/ {cluster.node(primary).address}\\// {{print $2}}'")
    cluster.on(primary, "ip", "link", "set", device, "mtu", "1400")
    answer = client(cluster, cluster.node(cluster.others(primary)[0]).address, 5000, "SELECT repeat('x', 20000)")
    cluster.on(primary, "ip", "link", "set", device, "mtu", "1500")
    assert answer == "x" * 20000
    cluster.hurt = False


def test_locked_catalog_prevents_no_failover(cluster, tmp_path):
    def locked_and_lost(trial):
        fault = faults.locked(cluster, trial.primary, "postgres", "pg_class")
        trial.fault(fault.text, fault.begin)
        time.sleep(10)
        trial.power_off(trial.primary)
        trial.wait_for_writes(60)
        trial.boot(trial.primary)

    passes(cluster, tmp_path, locked_and_lost)


def test_primary_that_nobody_confirms_steps_down(cluster, tmp_path):
    """It has the virtual IP too, and must give that up although it cannot see that the others do better."""
    def large_packets_vanish(trial):
        cluster.move_address(trial.primary)
        heals_by_itself(trial, faults.dropped(cluster, [trial.primary], cluster.others(trial.primary), "drop large packets"))
        told.expect_replaced(trial)

    passes(cluster, tmp_path, large_packets_vanish)


def test_primary_that_is_denied_a_file_is_replaced(cluster, tmp_path):
    def shared_memory_is_given_to_root(trial):
        script = "chown root: /dev/shm/PostgreSQL.*"
        heals_by_itself(trial, Fault(script, on(trial, [trial.primary], script)))
        told.expect_replaced(trial)

    passes(cluster, tmp_path, shared_memory_is_given_to_root)


def test_one_of_two_fences_is_refused(cluster):
    others = cluster.others(cluster.primary())
    codes = dict(zip(others, cluster.everywhere(lambda host: pgmahout(cluster, "fence", host, "--yes").code, others)))
    assert sorted(codes.values()) == [0, REFUSED]
    assert client(cluster, cluster.vip, 5000, "INSERT INTO ledger VALUES ('fences', 1) RETURNING id") == "1"


def rot(trial, host):
    """A page of a new table, which a reader then finds."""
    cluster = trial.cluster
    cluster.psql(trial.primary, "ledger", "DROP TABLE IF EXISTS rotten; " + ROTTEN)
    path = f"{objects.data_directory(cluster, host)}/{cluster.psql(trial.primary, 'ledger', 'SELECT pg_relation_filepath($$rotten$$)')}"
    cluster.sql(host, "CHECKPOINT")
    # The server has the table's pages in its buffers, but none behind its end.
    trial.fault(f"a page rots on {host}", lambda: cluster.on(host, "sh", "-ec", f"head -c 8192 {path} >>{path}"))
    said = run(*cluster.argv("exec", host, "--", *AS_POSTGRES, "psql", "-XAtq", "-d", "ledger", "-c", "SELECT count(*) FROM rotten"))
    expect(trial, "invalid page" in said.stdout, f"this proves nothing: {said.stdout}")


def test_damaged_standby_is_named_and_copied_afresh(cluster, tmp_path):
    def page_rots(trial):
        standby = trial.standbys[0]
        told.follow(trial, "pause")
        rot(trial, standby)
        told.expect_finding(trial, "data.damaged", standby, "the database ledger: block 5 of relation")
        said = pgmahout(cluster, "switchover", "--to", standby, "--dry-run").said
        expect(trial, "has seen a damaged page" in said, f"switchover does not object: {said}")
        told.follow(trial, "resume")
        heals_by_itself(trial, Fault("", lambda: None))
        expect(trial, cluster.psql(standby, "ledger", "SELECT count(*) FROM rotten") == "1000", "the table is not whole")

    passes(cluster, tmp_path, page_rots)


def test_primary_whose_wal_is_deleted_keeps_every_commit(cluster, tmp_path):
    def wal_is_deleted(trial):
        folder = f"{objects.data_directory(cluster, trial.primary)}/pg_wal"
        heals_by_itself(trial, Fault(f"empty {folder}", on(trial, [trial.primary], f"find {folder} -mindepth 1 -delete")))
        # The record has kept every failover back until then.
        expect(trial, wait_for(lambda: "standbys have all commits again" in str(cluster.journal(trial.primary)), 30), "nobody was told")
        # Commits wait for a new copy of a standby, which takes about that minute.
        trial.wrong[:] = [each for each in trial.wrong if not each.startswith("serving")]

    passes(cluster, tmp_path, wal_is_deleted)


def test_primary_without_sshd_is_no_outage(cluster):
    primary = cluster.primary()
    cluster.move_address(primary)
    cluster.on(primary, "systemctl", "stop", "ssh")
    findings = pgmahout(cluster, "status", "--json").document()["findings"]
    cluster.on(primary, "systemctl", "start", "ssh")
    assert [(each["id"], each["node"]) for each in findings if each["severity"] != "note"] == [("node.silent", primary)]
    cluster.hurt = False
