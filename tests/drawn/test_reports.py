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


def start_of(trial):
    return trial.cluster.sql(trial.primary, "SELECT pg_postmaster_start_time()")


def heals_by_itself(trial, fault, power_loss=False):
    judge.judge(trial, fault, power_loss, with_person=False)


def client(cluster, host, port, statement):
    return run(*cluster.argv("run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", "PGCONNECT_TIMEOUT=5", "timeout", "10",
                             "psql", "-XAtq", "-h", host, "-p", port, "-U", "ledger", "-c", statement)).stdout.strip()


def route_of(cluster, host):
    url = f"http://{cluster.node(host).address}:8404/route"
    return run(*cluster.argv("run", "--", "curl", "-s", "-m", "3", url)).stdout


def test_stopped_guard_takes_no_client_away(cluster, tmp_path):
    def guard_is_stopped(trial):
        trial.fault("the guard stops", on(trial, [trial.primary], "systemctl stop pgmahout-heal pgmahout-guard"))
        time.sleep(12)
        for node in cluster.nodes:
            expect(trial, client(cluster, node.address, 6432, "SELECT pg_is_in_recovery()") == "f", f"{node.name} is closed")
        trial.repair("", "the guard starts", on(trial, [trial.primary], "systemctl start pgmahout-heal pgmahout-guard"))

    assert max(passes(cluster, tmp_path, guard_is_stopped).gap_by_route.values()) < 2


@pytest.mark.parametrize("script", ["systemctl stop pgmahout-proxy", "systemctl kill --signal=STOP pgmahout-pooler",
                                    "kill -STOP $(pgrep -x haproxy)", "kill -STOP $(systemctl show -P MainPID pgmahout-guard)"],
                         ids=["haproxy_stopped", "pgbouncer_hangs", "haproxy_hangs", "guard_hangs"])
def test_helper_is_restarted(cluster, tmp_path, script):
    def helper_fails(trial):
        started = start_of(trial)
        cluster.move_address(trial.primary)
        heals_by_itself(trial, Fault(script, on(trial, [trial.primary], script)))
        told.expect_kept(trial, started)

    passes(cluster, tmp_path, helper_fails)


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


def test_hung_pooler_is_reported_and_turns_the_balancer_away(cluster, tmp_path):
    def no_repair_while_paused(trial):
        host = cluster.others(*cluster.holders())[0]
        told.follow(trial, "pause")
        trial.fault("PgBouncer hangs", on(trial, [host], "systemctl kill --signal=STOP pgmahout-pooler"))
        told.expect_finding(trial, "entrance.closed", host, "port 6432", "systemctl restart pgmahout-pooler")
        expect(trial, wait_for(lambda: route_of(cluster, host) == "no commits", 20), "the balancer's check passes")
        trial.repair("", "resume", lambda: told.follow(trial, "resume"))
        expect(trial, wait_for(lambda: route_of(cluster, host) == "open", 60), "the balancer's check still fails")

    passes(cluster, tmp_path, no_repair_while_paused)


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


@pytest.mark.parametrize("catalog", ("pg_class", "pg_operator"))
def test_locked_catalog_prevents_no_failover(cluster, tmp_path, catalog):
    """The first holds up every login, the second only statements."""
    def locked_and_lost(trial):
        fault = faults.locked(cluster, trial.primary, "postgres", catalog)
        trial.fault(fault.text, fault.begin)
        time.sleep(10)
        trial.power_off(trial.primary)
        trial.wait_for_writes(60)
        trial.boot(trial.primary)

    passes(cluster, tmp_path, locked_and_lost)


def test_locked_catalog_harms_no_primary(cluster, tmp_path):
    def vacuum_waits(trial):
        started = start_of(trial)
        script = ('(echo "BEGIN; SELECT count(*) FROM pg_class;"; sleep 80) | psql -XAtq & sleep 1; '
                  'psql -XAtqc "VACUUM FULL pg_class"')
        trial.fault("VACUUM FULL pg_class waits for 80 s",
                    lambda: cluster.on(trial.primary, *AS_POSTGRES, "sh", "-ec", script, seconds=200))
        time.sleep(10)
        told.expect_kept(trial, started)

    assert max(passes(cluster, tmp_path, vacuum_waits).gap_by_route.values()) < 2


def test_primary_that_nobody_confirms_steps_down(cluster, tmp_path):
    def large_packets_vanish(trial):
        heals_by_itself(trial, faults.dropped(cluster, [trial.primary], cluster.others(trial.primary), "drop large packets"))
        told.expect_replaced(trial)

    passes(cluster, tmp_path, large_packets_vanish)


def test_no_failover_is_promised_while_standbys_lose_large_packets(cluster, tmp_path):
    def large_packets_vanish(trial):
        one, other = trial.standbys
        fault = faults.dropped(cluster, [one], [other], "drop large packets")
        trial.fault(fault.text, fault.begin)
        told.expect_finding(trial, "way.questions", other, "large statement", "MTU")
        told.expect_not_ready(trial, "failover", "large statement")
        trial.repair("", "the fault ends", fault.end)
        told.expect_ready(trial)

    passes(cluster, tmp_path, large_packets_vanish)


def test_primary_without_a_way_in_is_switched_over(cluster, tmp_path):
    def haproxy_cannot_start(trial):
        broken = "mv /etc/pgmahout/haproxy.cfg /root; nft delete table ip pgmahout_handover; pkill -KILL -x haproxy"
        mended = "mv /root/haproxy.cfg /etc/pgmahout"
        script = "mv /etc/pgmahout/handover.nft /root; " + broken
        heals_by_itself(trial, Fault("HAProxy cannot start", on(trial, [trial.primary], script),
                                     on(trial, [trial.primary], "mv /root/handover.nft /etc/pgmahout; " + mended)))
        told.expect_replaced(trial)

    passes(cluster, tmp_path, haproxy_cannot_start)


def test_servers_that_admit_no_login_are_restarted(cluster, tmp_path):
    def shared_memory_is_removed(trial):
        remove = on(trial, cluster.servers, "rm /dev/shm/PostgreSQL.*")
        heals_by_itself(trial, Fault("no shared memory on all nodes", remove, is_of_one_node=False))

    passes(cluster, tmp_path, shared_memory_is_removed)


def test_primary_that_is_denied_a_file_is_replaced(cluster, tmp_path):
    def shared_memory_is_given_to_root(trial):
        script = "chown root: /dev/shm/PostgreSQL.*"
        heals_by_itself(trial, Fault(script, on(trial, [trial.primary], script)))
        told.expect_replaced(trial)

    passes(cluster, tmp_path, shared_memory_is_given_to_root)


def test_restart_works_while_no_server_admits_a_login(cluster, tmp_path):
    def restarted_by_hand(trial):
        on(trial, cluster.names, "systemctl stop pgmahout-heal")()
        trial.fault("no shared memory on all nodes", on(trial, cluster.servers, "rm /dev/shm/PostgreSQL.*"))
        told.follow(trial, "restart")
        on(trial, cluster.names, "systemctl start pgmahout-heal")()

    passes(cluster, tmp_path, restarted_by_hand)


def test_one_of_two_fences_is_refused(cluster):
    others = cluster.others(cluster.primary())
    codes = dict(zip(others, cluster.everywhere(lambda host: pgmahout(cluster, "fence", host, "--yes").code, others)))
    assert sorted(codes.values()) == [0, REFUSED]
    assert client(cluster, cluster.vip, 5000, "INSERT INTO ledger VALUES ('fences', 1) RETURNING id") == "1"


def boots_with(trial, host, damage):
    """The server is kept from starting while its files are damaged."""
    cluster = trial.cluster
    script = f"cd {objects.data_directory(cluster, host)}; kill -STOP -1 || :; {damage}"
    trial.fault(f"{host} loses power, and boots after: {damage}", lambda: cluster.on(host, *AS_POSTGRES, "sh", "-c", script))
    trial.power_off(host)
    trial.wait_for_writes(60)
    trial.boot(host)


def test_empty_control_file_is_copied_afresh_and_kept(cluster, tmp_path):
    def control_file_is_empty(trial):
        heals_by_itself(trial, Fault("", lambda: boots_with(trial, trial.primary, ": >global/pg_control")))
        told.expect_finding(trial, "data.kept", trial.primary, ".pgmahout-kept-")

    played(cluster, control_file_is_empty, tmp_path)


def test_clone_replaces_a_node_with_an_empty_control_file(cluster, tmp_path):
    def cloned_by_hand(trial):
        on(trial, [trial.primary], "systemctl disable pgmahout-heal")()
        boots_with(trial, trial.primary, ": >global/pg_control")
        told.follow(trial, "clone", trial.primary, "--replace")
        on(trial, [trial.primary], "systemctl enable --now pgmahout-heal")()

    played(cluster, cloned_by_hand, tmp_path)


def test_standby_without_its_wal_is_copied_afresh(cluster, tmp_path):
    def wal_files_are_empty(trial):
        standby = trial.standbys[0]
        for _ in range(4):
            cluster.sql(trial.primary, "SELECT pg_logical_emit_message(true, 'test', ''), pg_switch_wal()")
            cluster.sql(trial.primary, "CHECKPOINT")
        heals_by_itself(trial, Fault("", lambda: boots_with(trial, standby, "for each in pg_wal/0*; do : >$each; done")))

    passes(cluster, tmp_path, wal_files_are_empty)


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


def test_standby_without_a_folder_is_copied_afresh(cluster, tmp_path):
    def folder_is_removed(trial):
        standby = trial.standbys[0]
        folder = f"{objects.data_directory(cluster, standby)}/pg_twophase"
        heals_by_itself(trial, Fault(f"remove {folder}", on(trial, [standby], f"rmdir {folder}")))
        cluster.on(standby, "test", "-d", folder)

    passes(cluster, tmp_path, folder_is_removed)


def test_primary_whose_wal_is_deleted_keeps_every_commit(cluster, tmp_path):
    def wal_is_deleted(trial):
        folder = f"{objects.data_directory(cluster, trial.primary)}/pg_wal"
        heals_by_itself(trial, Fault(f"empty {folder}", on(trial, [trial.primary], f"find {folder} -mindepth 1 -delete")))
        # Commits wait for a new copy of a standby, which takes about that minute.
        trial.wrong[:] = [each for each in trial.wrong if not each.startswith("serving")]

    passes(cluster, tmp_path, wal_is_deleted)


def test_clients_write_beside_a_standby_without_a_free_connection(cluster, tmp_path):
    def standby_is_crowded(trial):
        heals_by_itself(trial, faults.crowded(cluster, trial.standbys[:1], "a standby"))

    passes(cluster, tmp_path, standby_is_crowded)


def test_primary_without_sshd_is_no_outage(cluster):
    primary = cluster.primary()
    cluster.move_address(primary)
    cluster.on(primary, "systemctl", "stop", "ssh")
    findings = pgmahout(cluster, "status", "--json").document()["findings"]
    cluster.on(primary, "systemctl", "start", "ssh")
    assert [(each["id"], each["node"]) for each in findings if each["severity"] != "note"] == [("node.silent", primary)]
    cluster.hurt = False


def test_damaged_primary_gets_the_advice_to_switch_over(cluster, tmp_path):
    def page_rots(trial):
        rot(trial, trial.primary)
        told.expect_finding(trial, "data.damaged", trial.primary, "the database ledger", "pgmahout switchover")
        told.follow(trial, "switchover")
        heals_by_itself(trial, Fault("", lambda: None))
        expect(trial, cluster.psql(trial.primary, "ledger", "SELECT count(*) FROM rotten") == "1000", "the table is not whole")

    passes(cluster, tmp_path, page_rots)
