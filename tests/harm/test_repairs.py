"""A repair is tried only where it can help, and the cluster takes the steps that a person would."""

import sys
from contextlib import contextmanager

import pytest
from failoverlib import kinds
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, wait_for
from failoverlib.operations import PGMAHOUT, pgmahout
from harmless import (answers, at, data_of, flat, has_failed_over, meanwhile, postmaster, postmasters, roles, service,
                      status_forgets, status_says)
from steps import ask, is_healthy

pytestmark = pytest.mark.cluster(kinds.INITIAL)
# The ladders take their last step within this time.
LADDERS = 60
LEAK = """
import sys, time, psycopg
held = []
for _ in range(300):
    try:
        while len(held) < 2000:
            held.append(psycopg.connect(sys.argv[1], autocommit=True))
    except psycopg.Error as error:
        print(str(error).splitlines()[0], flush=True)
    held[0].execute("SELECT txid_current()")
    time.sleep(1)
"""
SQUAT = """
import socket, time
port = socket.socket(socket.AF_INET6)
port.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
while True:
    try:
        port.bind(("", 5432))
        break
    except OSError:
        time.sleep(0.001)
port.listen()
time.sleep(900)
"""


@contextmanager
def leaking(cluster, port):
    words = f"{at(cluster, port)} password={LEDGER_PASSWORD}"
    with meanwhile(cluster.argv("run", "--", sys.executable, "-c", LEAK, words)) as client:
        yield client


def test_a_primary_without_transaction_ids_stays(cluster):
    primary, *_ = roles(cluster)
    before = postmasters(cluster)
    cluster.sql(primary, "CREATE DATABASE aged")
    cluster.psql(primary, "aged", "CREATE TABLE aged ()")
    old = "((txid_current() + 2149483648) % 4294967296)::text::xid"
    with service(cluster, primary, "psql", "aged", "-c", "BEGIN; LOCK aged IN SHARE MODE; SELECT pg_sleep(600)"):
        assert wait_for(lambda: cluster.sql(primary, "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"), HANGS)
        cluster.psql(primary, "aged", f"UPDATE pg_class SET relfrozenxid = {old} WHERE relname = 'aged';"
                                      f"UPDATE pg_database SET datfrozenxid = {old} WHERE datname = 'aged'")
        cluster.sql(primary, "VACUUM FREEZE")
        assert "let VACUUM finish" in flat(status_says(cluster, "wraparound"))
        assert not wait_for(lambda: postmasters(cluster) != before, LADDERS, 2)
        cluster.sql(primary, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
    cluster.psql(primary, "aged", "VACUUM FREEZE")
    assert wait_for(lambda: ask(cluster, at(cluster), "SELECT txid_current() > 0") == "t", HANGS)
    cluster.sql(primary, "DROP DATABASE aged WITH (FORCE)")


def test_a_leak_locks_out_neither_us_nor_other_roles(cluster):
    primary, *_ = roles(cluster)
    before = postmasters(cluster)
    cluster.sql(primary, f"DROP ROLE IF EXISTS clerk; CREATE ROLE clerk LOGIN PASSWORD '{LEDGER_PASSWORD}'; GRANT ledger TO clerk")
    with leaking(cluster, 5000) as client:
        assert "reserved for roles that hold few" in client.stdout.readline()
        said = flat(status_says(cluster, "the role ledger holds"))
        assert f"primary {primary}," in said and "pgmahout failover" not in said
        assert ask(cluster, at(cluster, user="clerk"), "SELECT 1") == "1"
        assert pgmahout(cluster, "queries").code == 0
        assert not wait_for(lambda: client.poll() is not None or postmasters(cluster) != before, LADDERS / 2, 2)
        cluster.sql(primary, said.partition(f"on {primary}: ")[2].partition("'idle'")[0] + "'idle'")
        status_forgets(cluster, "the role ledger holds")


def test_a_pgpool_that_is_full_without_clients_is_restarted(cluster):
    """Its processes stand still, as they do when they wait for a host that has hung and booted."""
    def pgpool():
        return cluster.on(host, "systemctl", "show", "-P", "MainPID", "pgpool2")

    roles(cluster)
    host = cluster.others(cluster.leader())[0]
    before = pgpool()
    words = f"{at(cluster, 9999)} host={cluster.node(host).address} password={LEDGER_PASSWORD}"
    with meanwhile(cluster.argv("run", "--", sys.executable, "-c", LEAK, words)) as client:
        assert client.stdout.readline()
        cluster.on(host, "sh", "-c", f"kill -STOP $(pgrep -P {before} -f ledger)")
    assert wait_for(lambda: pgpool() not in (before, "0"), HANGS / 2, 2)
    is_healthy(cluster)


def test_a_removed_socket_and_an_emptied_file_of_pgbouncer_come_back(cluster):
    primary, *_ = roles(cluster)
    before = postmasters(cluster)
    cluster.on(primary, "rm", "/run/postgresql/.s.PGSQL.5432")
    cluster.on(primary, "sh", "-c", ": >/etc/pgmahout/pgbouncer.ini; systemctl kill --signal=KILL pgmahout-pooler")
    assert wait_for(lambda: answers(cluster, primary, "SELECT 1"), HANGS)
    assert wait_for(lambda: cluster.on(primary, "cat", "/etc/pgmahout/pgbouncer.ini"), HANGS)
    is_healthy(cluster)
    assert postmasters(cluster) == before


def test_no_copy_for_a_port_that_is_taken(cluster):
    _, standby, _ = roles(cluster)
    mark = ("stat", "-c", "%i %W", f"{data_of(cluster, standby)}/PG_VERSION")
    before = cluster.on(standby, *mark)
    with service(cluster, standby, "python3", "-c", SQUAT):
        cluster.on(standby, "kill", "-QUIT", postmaster(cluster, standby))
        assert "already in use" in flat(status_says(cluster, "it is not copied", HANGS))
    is_healthy(cluster)
    assert cluster.on(standby, *mark) == before


def test_a_primary_that_has_started_without_its_address_does_not_stay_so(cluster):
    primary, *_ = roles(cluster)
    before = postmaster(cluster, primary)
    with service(cluster, primary, "python3", "-c", SQUAT.replace("AF_INET6", "AF_INET")):
        with meanwhile(cluster.argv("run", "--", PGMAHOUT, "restart", primary, "--in-place", "--yes", "-i", cluster.inventory)):
            assert wait_for(lambda: postmaster(cluster, primary) != before and answers(cluster, primary, "SELECT 1"), HANGS)
    assert wait_for(lambda: ask(cluster, at(cluster), "SELECT txid_current() > 0") == "t", HANGS, 2)
    is_healthy(cluster)


def test_a_damaged_primary_gives_its_role_away(cluster):
    primary, *_ = roles(cluster)
    cluster.sql(primary, "SELECT pg_create_physical_replication_slot('theirs', true)")
    cluster.on(primary, "rm", "-r", f"{data_of(cluster, primary)}/pg_twophase")
    # Not while that might lose another program's slot. It looks once a minute.
    assert not wait_for(lambda: set(cluster.primaries()) - {primary}, 90, 3)
    cluster.sql(primary, "SELECT pg_drop_replication_slot('theirs')")
    has_failed_over(cluster, primary)
    is_healthy(cluster)


def test_standbys_with_a_locked_shared_catalog_let_the_primary_start(cluster):
    primary, *standbys = roles(cluster)
    locks = "BEGIN; LOCK pg_database; SELECT pg_switch_wal(); SELECT pg_sleep(600)"
    with service(cluster, primary, "psql", "-c", locks):
        assert wait_for(lambda: not any(answers(cluster, host, "SELECT 1") for host in standbys), HANGS)
        cluster.lab("kill", primary)
    cluster.lab("boot", primary)
    assert wait_for(lambda: ask(cluster, at(cluster), "SELECT txid_current() > 0") == "t", HANGS, 2)
    is_healthy(cluster)
