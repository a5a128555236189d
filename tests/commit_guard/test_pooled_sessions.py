"""What a session of PgBouncer forgets, in each major version. tests/access has the real PgBouncer."""
from contextlib import closing

import psycopg2
import pytest

CONNECT_QUERY = "SET pgmahout.pooled = 'application_name client_encoding DateStyle TimeZone'"
STATE = """SELECT current_user, current_setting('app.tenant', true), current_setting('search_path'), current_setting('work_mem'),
       (SELECT count(*) FROM pg_class WHERE relpersistence = 't'), (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'),
       (SELECT count(*) FROM pg_cursors), (SELECT count(*) FROM pg_listening_channels()), (SELECT count(*) FROM pg_prepared_statements)"""
LEFT_BEHIND = (
    "SET ROLE tenant", "SET app.tenant = 'A'", "SET search_path = ''", "SET work_mem = '99MB'", "SELECT set_config('role', 'tenant', false)",
    "CREATE TEMP TABLE mine AS SELECT repeat(md5(random()::text), 9999)", "EXPLAIN ANALYZE SELECT 1 INTO TEMP mine",
    "DO $$ BEGIN CREATE TEMP TABLE mine (); LISTEN news; END $$", "SELECT pg_advisory_lock(1)", "SELECT pg_advisory_lock(1); SELECT 1 / 0",
    "DECLARE rows CURSOR WITH HOLD FOR SELECT 1", "LISTEN news", "PREPARE mine AS SELECT 1", "PREPARE mine AS SELECT 1; SELECT 1 / 0",
    "RESET ALL; SET ROLE tenant", "BEGIN; SET ROLE tenant; COMMIT", "SET default_transaction_read_only = on; CREATE TEMP TABLE mine ()")


@pytest.fixture
def ask(pair):
    pair.sql("CREATE ROLE tenant; CREATE SEQUENCE numbers; ALTER ROLE postgres SET work_mem = '7MB'; ALTER ROLE postgres SET app.tenant = ''")
    with closing(pair.connect()) as session, session.cursor() as cursor:
        def run(statement):
            cursor.execute(statement)
            return cursor.fetchone() if cursor.description else None
        run(CONNECT_QUERY)
        run.session = session
        yield run


def test_nothing_outlasts_a_transaction(ask):
    clean = ask(STATE)
    assert clean == ("postgres", "", '"$user", public', "7MB", 0, 0, 0, 0, 0)
    for statement in LEFT_BEHIND:
        try:
            ask(statement)
        except psycopg2.errors.DivisionByZero:
            assert "/ 0" in statement
        assert ask(STATE) == clean, statement
    ask("SELECT nextval('numbers')")
    with pytest.raises(psycopg2.errors.ObjectNotInPrerequisiteState):
        ask("SELECT lastval()")


def test_everything_lasts_within_one(ask):
    for statement in ("BEGIN", "CREATE TEMP TABLE mine ()", "SET ROLE tenant", "SET app.tenant = 'A'", "SELECT pg_advisory_lock(1)"):
        ask(statement)
    assert ask(STATE)[:6] == ("tenant", "A", '"$user", public', "7MB", 1, 1)
    ask("COMMIT")
    ask("""DO $$ BEGIN SET app.tenant = 'B'; CREATE TEMP TABLE mine (); COMMIT;
           PERFORM FROM mine; ASSERT current_setting('app.tenant') = 'B'; END $$""")
    ask("CREATE INDEX CONCURRENTLY ON kept (id)")


def test_what_pgbouncer_tracks_stays_and_the_rest_is_reported(ask):
    ask("SET TimeZone = 'Asia/Tokyo'; SET application_name = 'shop'; SET client_encoding = 'LATIN1'; SET IntervalStyle = iso_8601")
    names = ("TimeZone", "application_name", "client_encoding", "IntervalStyle")
    wanted = ("Asia/Tokyo", "shop", "LATIN1", "postgres")
    assert tuple(map(ask.session.get_parameter_status, names)) == wanted
    assert ask("SELECT " + ", ".join(f"current_setting('{name}')" for name in names)) == wanted


def test_other_sessions_keep_their_state(pair):
    with closing(pair.connect()) as session, session.cursor() as cursor:
        for statement in ("SET app.tenant = 'A'", "CREATE TEMP TABLE mine ()", STATE):
            cursor.execute(statement)
        assert cursor.fetchone()[1:5:3] == ("A", 1)
