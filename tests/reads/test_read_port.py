"""Port 5001 shows fresh rows, whatever holds a standby up, and takes no writes wherever it leads."""

import itertools
from contextlib import contextmanager

import pytest
from failoverlib import kinds
from failoverlib.cluster import HANGS, STACK, wait_for
from failoverlib.operations import pgmahout
from steps import ask, changed, is_healthy, session

pytestmark = pytest.mark.cluster(kinds.INITIAL)
# No limit of speed: at fault the rows stay old for as long as the cause lasts.
PATIENCE = 40
ROWS = itertools.count(1)
REFUSED = "through the read port"


def at(cluster, port, host=""):
    return f"host={cluster.node(host).address if host else cluster.vip} port={port} user=ledger dbname=ledger connect_timeout=10"


@pytest.fixture
def standbys(cluster):
    is_healthy(cluster)
    ask(cluster, at(cluster, 5000), "CREATE TABLE IF NOT EXISTS news (id int); CREATE UNLOGGED TABLE IF NOT EXISTS scratch (id int)")
    assert wait_for(lambda: offered(cluster) == cluster.others(cluster.primary()), HANGS)
    yield cluster.others(cluster.primary())
    cluster.hurt = False


def offered(cluster):
    return [host for host in cluster.names
            if cluster.try_on(host, "python3", "-c", "import urllib.request as r; print(r.urlopen('http://127.0.0.1:8008/replica').status)")]


def new_row(cluster):
    row = str(next(ROWS))
    assert ask(cluster, at(cluster, 5000), f"TRUNCATE scratch; DELETE FROM news; INSERT INTO news VALUES ({row})") == ""
    return row


def shows(cluster, row):
    return all(ask(cluster, at(cluster, 5001, host), "TABLE news") == row for host in cluster.names)


@contextmanager
def paused(cluster, hosts):
    cluster.everywhere(lambda host: cluster.sql(host, "SELECT pg_wal_replay_pause()"), hosts)
    yield
    cluster.everywhere(lambda host: cluster.sql(host, "SELECT pg_wal_replay_resume()"), hosts)


@contextmanager
def suspended(cluster, hosts):
    pids = {host: cluster.sql(host, "SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup'") for host in hosts}
    cluster.everywhere(lambda host: cluster.on(host, "kill", "-STOP", pids[host]), hosts)
    yield
    cluster.everywhere(lambda host: cluster.try_on(host, "kill", "-CONT", pids[host]), hosts)


def test_paused_standbys_lose_their_readers_to_the_primary_where_they_cannot_write(cluster, standbys):
    held = paused if STACK == "pgpool" else suspended  # Patroni resumes a paused replay
    with session(cluster, at(cluster, 5001)) as pooled, held(cluster, standbys):
        assert pooled("SELECT pg_is_in_recovery();") == "t"
        row = new_row(cluster)
        assert wait_for(lambda: shows(cluster, row), PATIENCE)
        assert wait_for(lambda: "FATAL" in pooled("SELECT 1;"), PATIENCE)
        for host in cluster.names:
            assert "read-only transaction" in ask(cluster, at(cluster, 5001, host), "INSERT INTO news VALUES (0)")
            for table in ("news", "scratch"):
                assert REFUSED in ask(cluster, at(cluster, 5001, host), f"BEGIN READ WRITE; INSERT INTO {table} VALUES (0); COMMIT")
        assert wait_for(lambda: " ".join(pgmahout(cluster, "status").said.split()).count(" s old, so port 5001"), PATIENCE)
    assert wait_for(lambda: offered(cluster) == standbys, HANGS) and shows(cluster, row)


def test_a_suspended_replay_sends_readers_to_the_other_standby(cluster, standbys):
    with suspended(cluster, standbys[:1]):
        row = new_row(cluster)
        cluster.sql(cluster.primary(), "SELECT pg_switch_wal()")  # as archive_timeout does
        assert wait_for(lambda: offered(cluster) == standbys[1:], PATIENCE)
        assert wait_for(lambda: shows(cluster, row), PATIENCE)


def test_a_report_that_holds_up_the_replay_may_finish(cluster, standbys):
    with session(cluster, at(cluster, 5001)) as report:
        host = report("BEGIN; LOCK news IN ACCESS SHARE MODE; SHOW primary_slot_name;")
        ask(cluster, at(cluster, 5000), "TRUNCATE news")
        row = new_row(cluster)
        assert wait_for(lambda: host not in offered(cluster) and shows(cluster, row), PATIENCE)
        assert wait_for(lambda: "s old" in " ".join(pgmahout(cluster, "status").said.split()), PATIENCE)
        assert report("SELECT 1;") == "1"


def test_an_open_transaction_on_the_primary_makes_no_standby_stale(cluster, standbys):
    with session(cluster, at(cluster, 5000)) as load:
        assert load("BEGIN; INSERT INTO news SELECT generate_series(1, 9999); SELECT 1;") == "1"
        assert not wait_for(lambda: offered(cluster) != standbys, 12)


def test_a_standby_that_sorts_differently_is_not_offered(cluster, standbys):
    note = "/run/postgresql/.pgmahout-trouble-sorting"  # tests/platforms has real libraries
    cluster.put(standbys[0], note, b'{"what": "en_US", "since": "2020-01-01T00:00:00Z"}')
    assert wait_for(lambda: offered(cluster) == standbys[1:], PATIENCE)
    cluster.on(standbys[0], "rm", note)


def test_a_reader_cannot_write_after_its_standby_is_promoted(cluster, standbys):
    with session(cluster, at(cluster, 5001, cluster.primary())) as reader:
        changed(cluster, "switchover", "--to", reader("SHOW primary_slot_name;"))
        assert reader("SELECT pg_is_in_recovery();") == "f"
        assert REFUSED in reader("BEGIN READ WRITE; INSERT INTO news VALUES (0); COMMIT;")


def test_readers_go_on_without_a_primary_unless_a_standby_cannot_know(cluster, standbys):
    row, primary = new_row(cluster), cluster.primary()
    changed(cluster, "pause")
    cluster.lab("kill", primary)
    assert not wait_for(lambda: offered(cluster) != standbys, 12)
    assert ask(cluster, at(cluster, 5001, standbys[0]), "TABLE news") == row
    cluster.lab("partition", standbys[1])
    assert wait_for(lambda: not offered(cluster), PATIENCE)
    cluster.lab("heal")
    cluster.lab("boot", primary)
    changed(cluster, "resume")
