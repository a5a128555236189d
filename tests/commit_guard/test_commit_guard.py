"""The library inside real servers."""
import os
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import psycopg2
import pytest

INSERT = "INSERT INTO kept VALUES (1)"
# Far longer than a commit that is acknowledged.
WAITING = 0.5


class Client:
    """Its statement waits for a standby."""

    def __init__(self, pair, *statements):
        self.session = pair.connect()
        cursor = self.session.cursor()
        for statement in statements[:-1]:
            cursor.execute(statement)
        self.outcome = ThreadPoolExecutor().submit(cursor.execute, statements[-1])
        pair.wait_until(lambda: pair.waiting() or self.outcome.done())
        time.sleep(WAITING)
        assert not self.outcome.done(), self.outcome.exception()

    def loses_its_session(self):
        return isinstance(self.outcome.exception(10), psycopg2.OperationalError) and self.session.closed


def test_commits_pass_and_queries_are_cancelled_as_ever(pair):
    with closing(pair.connect()) as session, session.cursor() as cursor:
        for statement in (INSERT, "CREATE TEMP TABLE mine (id int)", "INSERT INTO mine VALUES (1)", "VACUUM kept",
                          "BEGIN; INSERT INTO kept VALUES (2); PREPARE TRANSACTION 'x'", "COMMIT PREPARED 'x'",
                          "BEGIN; INSERT INTO kept VALUES (9); ROLLBACK", "SET statement_timeout = 300"):
            cursor.execute(statement)
        for endless in ("SELECT pg_sleep(60)", "DO $$ BEGIN LOOP UPDATE kept SET id = id; COMMIT; END LOOP; END $$"):
            with pytest.raises(psycopg2.errors.QueryCanceled):
                cursor.execute(endless)
        cursor.execute("SELECT current_setting('pgmahout.commit_guard')")
        assert cursor.fetchone() == ("on",)
    assert pair.rows() == 2


@pytest.mark.parametrize("statements", ((INSERT,), ("BEGIN", INSERT, "COMMIT"), (f"DO $$ BEGIN {INSERT}; COMMIT; END $$",),
                                        ("SET synchronous_commit = local", f"BEGIN; {INSERT}; PREPARE TRANSACTION 'x'",
                                         "RESET synchronous_commit", "COMMIT PREPARED 'x'")), ids=("alone", "block", "procedure", "prepared"))
def test_a_cancelled_commit_stays_invisible_until_a_standby_has_it(pair, statements):
    pair.stop("standby")
    client = Client(pair, *statements)
    client.session.cancel()
    assert client.loses_its_session()
    assert (pair.waiting(), pair.rows()) == (1, 0)
    with pytest.raises(psycopg2.errors.QueryCanceled):
        pair.sql(f"SET statement_timeout = 300; {INSERT} ON CONFLICT DO NOTHING")
    pair.start("standby")
    pair.wait_until(lambda: pair.rows() == 1)


def test_a_terminated_commit_is_noted_and_the_manuals_retry_waits(pair):
    pair.stop("standby")
    client = Client(pair, INSERT)
    before = pair.sql("SELECT pg_current_wal_lsn() - '0/0'")
    pair.sql(f"SELECT pg_terminate_backend({client.session.get_backend_pid()})")
    assert client.loses_its_session()
    assert before - 200 < int((pair.top / "visible_commits").read_text()) <= before
    Client(pair, f"{INSERT} ON CONFLICT (id) DO UPDATE SET id = excluded.id")


def test_a_shutdown_ends_the_wait_and_shows_nobody_the_commit(pair):
    pair.stop("standby")
    client = Client(pair, INSERT)
    pair.stop("primary", "fast")
    assert client.loses_its_session() and not (pair.top / "visible_commits").exists()


def test_emptied_names_acknowledge_nothing(pair):
    pair.stop("standby")
    client = Client(pair, INSERT)
    pair.set(synchronous_standby_names="")
    assert client.loses_its_session()
    with pytest.raises(psycopg2.errors.ObjectNotInPrerequisiteState, match="pgmahout go-alone"):
        pair.sql("INSERT INTO kept VALUES (2)")
    assert pair.sql("SELECT count(*) FROM kept WHERE id = 2") == 0


def test_without_the_promise_they_release_the_commits(pair):
    pair.stop("standby")
    client = Client(pair, INSERT)
    (pair.top / "commits_wait").unlink()
    pair.set(synchronous_standby_names="")
    assert client.outcome.exception(10) is None
    pair.sql("INSERT INTO kept VALUES (2)")


def test_only_a_session_or_role_turns_synchronous_commit_off(pair):
    pair.stop("standby")
    pair.set(synchronous_commit="off")
    pair.sql("SET synchronous_commit = local; INSERT INTO kept VALUES (2)")
    Client(pair, INSERT)


@pytest.mark.parametrize("name, names, shown", (("second", "ANY 1 (second, third)", "stranger/second"),
                                                ("third", "ANY 1 (second, third)", "stranger/third"), ("reports", "*", "reports")),
                         ids=("on the node's host", "from another host", "any name"))
def test_a_copy_acknowledges_nothing(pair, name, names, shown):
    pair.copy("copy", name)
    pair.start("copy", is_node=name == "third")
    pair.set(synchronous_standby_names=names)
    pair.stop("standby")
    pair.wait_until(lambda: pair.sql("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == 1)
    Client(pair, INSERT)
    assert pair.sql("SELECT application_name FROM pg_stat_replication") == shown


def test_a_standby_that_has_never_had_the_library_acknowledges(pair):
    pair.stop("standby")
    (pair.top / "signed.second").unlink()
    pair.start("standby", "shared_preload_libraries=''", is_node=False)
    pair.sql(INSERT)


@pytest.mark.parametrize("fault", ("down", "cut off"))
@pytest.mark.parametrize("driver", ("psycopg", "psycopg2", "asyncpg", "pgjdbc", "pgx", "node-postgres", "PHP", "Ruby pg"))
def test_drivers_get_no_success(pair, driver, fault, monkeypatch):
    """Their programs cancel "SELECT pg_sleep(60)", which writes a row here."""
    monkeypatch.syspath_prepend(Path(__file__).parents[1] / "access")
    from test_cancel import DRIVERS, build_drivers
    build_drivers()
    pair.sql(f"CREATE FUNCTION public.pg_sleep(int) RETURNS void LANGUAGE sql AS '{INSERT}'")
    receiver = int(subprocess.check_output(["pgrep", "-f", "walreceiver", "-P", (pair.top / "standby/postmaster.pid").read_text().split()[0]]))
    if fault == "down":
        pair.stop("standby")
    else:
        os.kill(receiver, signal.SIGSTOP)
    where = {"PGHOST": "127.0.0.1", "PGPORT": str(pair.port), "PGUSER": "postgres", "PGDATABASE": "postgres", "PGPASSWORD": "none"}
    with subprocess.Popen(DRIVERS[driver], env=os.environ | where, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT) as program:
        try:
            pair.wait_until(pair.waiting)
            print(program.communicate("\n", timeout=20)[0])
        finally:
            program.kill()
    # The driver has given up, and the server has not answered.
    assert (pair.waiting(), pair.rows()) == (1, 0)
    if fault != "down":
        os.kill(receiver, signal.SIGCONT)


def test_a_client_of_the_read_port_commits_no_change(pair):
    pair.sql("CREATE UNLOGGED TABLE scratch (id int)")
    with closing(pair.connect("127.0.3.1")) as session, session.cursor() as cursor:
        for statement in ("INSERT INTO kept VALUES (1)", "BEGIN READ WRITE; INSERT INTO kept VALUES (1); COMMIT",
                          "BEGIN READ WRITE; INSERT INTO scratch VALUES (1); COMMIT",
                          "BEGIN READ WRITE; SET synchronous_commit = off; INSERT INTO kept VALUES (1); COMMIT",
                          "BEGIN READ WRITE; INSERT INTO kept VALUES (1); PREPARE TRANSACTION 'x'"):
            cursor.execute("DISCARD ALL")
            with pytest.raises(psycopg2.errors.ReadOnlySqlTransaction):
                cursor.execute(statement)
        cursor.execute("BEGIN READ WRITE; TABLE kept; COMMIT; TABLE kept UNION TABLE scratch")
        assert cursor.fetchall() == []


def test_a_role_that_leaks_leaves_the_last_connections_to_the_others(pair):
    pair.sql("CREATE ROLE leaky LOGIN; CREATE ROLE modest LOGIN")
    held = []
    with pytest.raises(psycopg2.OperationalError, match="roles that hold few connections"):
        while len(held) < 100:
            held.append(psycopg2.connect(host="127.0.0.1", port=pair.port, user="leaky", dbname="postgres"))
    assert 80 < len(held) < 90
    held += [psycopg2.connect(host="127.0.0.1", port=pair.port, user="modest", dbname="postgres") for _ in range(9)]
    assert pair.rows() == 0
