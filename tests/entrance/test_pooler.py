"""PgBouncer in the cluster that `pgmahout init` writes: logins, and planned changes as real drivers see them."""
import re
import subprocess
import time
from contextlib import contextmanager

import pytest
from driverlib import clients
from failoverlib import address, kinds, site
from failoverlib.cluster import AS_POSTGRES, HANGS, LEDGER_PASSWORD, STACK, run, wait_for
from failoverlib.operations import PGMAHOUT, REFUSED, pgmahout
from steps import ask, changed, clients_home, console, is_healthy, keep_authority, printed, session

TABLES = """drop table if exists written;
create table written (client text, id int);
grant all on written to ledger;
create or replace function ballast(client text) returns text language sql as $$ select '' $$"""
SWITCHOVERS = 3
CLIENT_PORTS = (5432, 5000, 5001, 6432, 8404, *((9999,) if STACK == "pgpool" else ()))
KILL_AGENTS = "for id in $(ps -C node -o pid=); do kill -9 $id || :; done"
pytestmark = pytest.mark.cluster(kinds.INITIAL)


@pytest.fixture(scope="module")
def cluster(cluster):
    keep_authority(cluster)
    return cluster


@pytest.fixture
def pooled(cluster):
    is_healthy(cluster)
    return printed(cluster)["pooled"]


def is_paused(cluster, host):
    return bool(cluster.try_on(host, "cat", "/run/postgresql/.pgmahout-pooler-held"))


def logins(cluster):
    """The address and port of each client of the ledger's database. The releases differ in the columns before them."""
    rows = console(cluster, address.holder(cluster), "SHOW CLIENTS")
    return set(re.findall(r"\|ledger\|ledger\|.*?\|([\d.]+)\|(\d+)\|", rows))


@contextmanager
def without_an_error(cluster, what):
    """All drivers write transactions of several statements. None may get an error, or log in again."""
    cluster.psql(cluster.primary(), "ledger", TABLES)
    clients.build()
    rows = printed(cluster)
    strings = {row: words.replace(":5000/", ":6432/") for row, words in rows.items()} | {"libpq": rows["pooled"]}
    with clients.running(clients.Client(cluster, driver, "pooled", strings, clients_home(cluster), ["IN_TRANSACTIONS=1"])
                         for driver in clients.DRIVERS) as writers, address.staying(cluster):
        clients.expect_writes(writers, 60)
        before, begun = logins(cluster), time.monotonic()
        assert len(before) == len(writers)
        yield writers
        clients.expect_writes(writers, 60)
        assert {str(each): [text for _, well, text in each.told if text.startswith("no ")] for each in writers} \
            == {str(each): [] for each in writers}
        assert logins(cluster) == before
        acknowledged = set().union(*(each.acknowledged() for each in writers))
        longest = max(each.gap(begun, time.monotonic()) for each in writers)
    kept = cluster.psql(cluster.primary(), "ledger", "select client, id from written").splitlines()
    assert acknowledged <= {tuple(row.split("|")) for row in kept}
    print(f"      {what}: {len(acknowledged)} transactions, the longest wait {longest:.1f} s")


def test_logins(cluster, pooled):
    """The defaults admit one role, so that one changes."""
    def as_role(name="ledger", password=LEDGER_PASSWORD):
        return ask(cluster, f"{pooled} user={name}", "select current_user", password)

    primary = cluster.primary()
    assert "FATAL" in as_role(password="wrong")
    assert "FATAL" in ask(cluster, f"{pooled} sslmode=disable", "select 1")
    assert ask(cluster, pooled, "select ssl from pg_stat_ssl where pid = pg_backend_pid()") == "t"
    assert ask(cluster, pooled, "select count(*) from pgmahout_lookup('ledger')") == "0"
    assert "FATAL" in as_role("pgmahout_pooler", cluster.on(primary, "cat", "/etc/pgmahout/pgbouncer_login").split('"')[3])
    assert "FATAL" in ask(cluster, f"{pooled} dbname=pgbouncer", "show pools")
    for change, back in {"alter role ledger superuser": "alter role ledger nosuperuser",
                         "alter role ledger replication": "alter role ledger noreplication",
                         "create role boss superuser role ledger": "drop role boss",
                         "alter role ledger password 'second'": f"alter role ledger password '{LEDGER_PASSWORD}'",
                         "alter role ledger valid until 'yesterday'": "alter role ledger valid until 'infinity'"}.items():
        cluster.sql(primary, change)
        said = as_role()
        cluster.sql(primary, back)
        assert "FATAL" in said and as_role() == "ledger", change


def test_a_stranger_stays_out(cluster, pooled):
    """The server would take it for HAProxy, and let it in."""
    host, stranger = cluster.names[0], "198.51.100.7"
    words = f"host={stranger} port=6432 user=ledger dbname=ledger sslmode=require"
    cluster.on(host, "ip", "address", "add", f"{stranger}/32", "dev", "lo")
    try:
        said = run(*cluster.argv("exec", host, "--", "psql", "-Xw", words, "-c", "select 1")).stdout
    finally:
        cluster.on(host, "ip", "address", "del", f"{stranger}/32", "dev", "lo")
    assert "FATAL" in said and "password" not in said, said


def test_a_stranger_reaches_no_client_port(cluster, pooled):
    def open_ports(source):
        knock = (f"import socket\nfor port in {CLIENT_PORTS}:\n    with socket.socket() as s: s.settimeout(3); "
                 f"s.bind(('{source}', 0)); s.connect_ex(('{cluster.node(host).address}', port)) or print(port)")
        return tuple(map(int, run(*cluster.argv("run", "--", "python3", "-c", knock)).stdout.split()))

    host, stranger = cluster.names[0], "198.51.100.8"
    run(*cluster.argv("run", "--", "ip", "address", "replace", f"{stranger}/32", "dev", "lo"))
    cluster.on(host, "ip", "route", "replace", stranger, "via", "10.0.0.1")
    assert (open_ports("10.0.0.1"), open_ports(stranger)) == (CLIENT_PORTS, ())
    cluster.on(host, "systemctl", "stop", "pgmahout-internal-ports")
    unguarded = open_ports(stranger)
    cluster.on(host, "systemctl", "start", "pgmahout-internal-ports")
    assert {5432, 6432} <= set(unguarded)


def test_no_foreign_client_confirms_a_commit(cluster, pooled):
    """Without a standby, Patroni asks for the confirmation of anybody."""
    def names():
        return cluster.sql(primary, "show synchronous_standby_names")

    primary = cluster.primary()
    cluster.on(primary, "systemd-run", "--collect", "--unit=foreign", "--uid=postgres", "-p", "RuntimeDirectory=foreign",
               "pg_receivewal", "--synchronous", "-D", "/run/foreign", "-h", cluster.node(primary).address, "-U", "repl")
    assert wait_for(lambda: cluster.sql(primary, "select count(flush_lsn) from pg_stat_replication") == "3", 30)
    cluster.everywhere(lambda host: cluster.on(host, "systemctl", "stop", cluster.unit), cluster.others(primary))
    try:
        assert STACK == "pgpool" or wait_for(lambda: "*" in names() or "any_pgmahout_node" in names(), 60), names()
        commit = run(*cluster.argv("exec", primary, "--", *AS_POSTGRES, "timeout", "5", "psql", "-Xc",
                                   "select pg_logical_emit_message(true, 'test', '')"))
    finally:
        cluster.on(primary, "systemctl", "stop", "foreign")
        cluster.everywhere(lambda host: cluster.on(host, "systemctl", "start", cluster.unit), cluster.others(primary))
    assert commit.returncode == 124, commit.stdout
    is_healthy(cluster)
    assert cluster.primary() == primary
    site.verified(cluster)


def test_a_database_that_a_user_makes(cluster, pooled):
    """From template0 and closed to PUBLIC. Its dump has nothing of ours."""
    primary, name = cluster.primary(), "odd name"
    cluster.sql(primary, f'drop database if exists "{name}" with (force)')
    cluster.sql(primary, f'create database "{name}" template template0 owner ledger')
    cluster.sql(primary, f'revoke all on database "{name}" from public')
    assert wait_for(lambda: ask(cluster, f"{pooled} dbname='{name}'", "select current_database()") == name, 30)
    assert "pgmahout" not in cluster.on(primary, *AS_POSTGRES, "pg_dump", name)


def test_metrics(cluster, pooled):
    host = address.holder(cluster)
    with session(cluster, pooled) as say:
        assert say("select 1;") == "1"
        assert wait_for(lambda: re.search(r"^pgmahout_pooler_clients\{.*\} 1$", cluster.on(
            host, "sh", "-c", "cat /run/pgmahout-metrics/*.prom"), re.M), 30)


def test_switchovers_and_restarts(cluster, pooled):
    with without_an_error(cluster, "switchovers and restarts") as writers:
        waits = []
        for _ in range(SWITCHOVERS):
            names, begun = cluster.names, time.monotonic()
            changed(cluster, "switchover", "--to", names[(names.index(cluster.primary()) + 1) % len(names)])
            clients.expect_writes(writers, 60)
            waits.append(max(each.gap(begun, time.monotonic()) for each in writers))
        print("      waits:", " ".join(f"{wait:.1f}" for wait in sorted(waits)))
        changed(cluster, "restart", "--in-place", cluster.primary())


def test_an_open_transaction_is_named(cluster, pooled):
    primary = cluster.primary()
    with session(cluster, f"{pooled} application_name=report") as say, session(cluster, pooled) as other:
        process = say("begin; select pg_backend_pid();")
        assert other("select 1;") == "1"
        for words in (("switchover",), ("restart", "--in-place", primary)):
            refused = pgmahout(cluster, *words, "--yes")
            assert refused.code == REFUSED, refused.said
            assert f"process {process} of ledger in ledger (report), idle in transaction" in " ".join(refused.said.split())
            assert not any(is_paused(cluster, host) for host in cluster.names)
        assert cluster.primary() == primary
        assert say("select pg_backend_pid();") == process
        changed(cluster, "switchover", "--end-transactions")
        assert cluster.primary() != primary
        assert other("select 2;") == "2"
        assert say("select 3;") != "3"


def test_a_killed_switchover_leaves_no_pause(cluster, pooled):
    """An open transaction keeps the switchover in the pause long enough."""
    host = address.holder(cluster)
    with session(cluster, pooled) as blocker, session(cluster, pooled) as say:
        assert say("select 1;") == blocker("begin; select 1;") == "1"
        words = cluster.argv("run", "--", PGMAHOUT, "switchover", "--yes", "-i", cluster.inventory)
        with subprocess.Popen(words, stdout=subprocess.DEVNULL) as command:
            assert wait_for(lambda: is_paused(cluster, host), HANGS, 0.05)
            cluster.everywhere(lambda each: cluster.on(each, "sh", "-c", KILL_AGENTS))
            command.kill()
        begun = time.monotonic()
        assert say("select 2;") == "2"
        waited = time.monotonic() - begun
        print(f"      the clients went on after {waited:.1f} s")
        assert wait_for(lambda: "the pause of PgBouncer has run out" in cluster.on(host, "journalctl", "-u", "pgmahout-guard", "-n", "20"), 10)
        assert wait_for(lambda: not any(is_paused(cluster, each) for each in cluster.names), 60)
