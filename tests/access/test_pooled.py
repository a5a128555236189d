"""What one client of the real PgBouncer can learn of another."""
from contextlib import closing

import pytest
from node import CLIENTS, VARIABLES

pytestmark = pytest.mark.apart
CLIENT = CLIENTS[0]


def answer(node, statement, **how):
    with closing(node.connect(CLIENT, 6432, "ann", **how)) as session, session.cursor() as cursor:
        session.autocommit = True
        cursor.execute(statement)
        return cursor.fetchone()


def test_the_next_client_starts_clean(node):
    node.configure(pgbouncer_pool_size=1)
    node.sql("GRANT staff TO ann")
    state = """SELECT pg_backend_pid(), current_user, coalesce(current_setting('app.tenant', true), ''), to_regclass('mine'),
               (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'), current_setting('application_name')"""
    session, *first = answer(node, f"CREATE TEMP TABLE mine (); SET app.tenant = 'A'; SET ROLE staff; SELECT pg_advisory_lock(1); {state}",
                             application_name="first")
    assert first == ["staff", "A", "mine", 1, "first"]
    assert answer(node, state, application_name="second") == (session, "ann", "", None, 0, "second")


def test_only_the_first_user_is_admitted_while_it_has_its_hole(node):
    assert "6432 admits only ann" in node.configure(pgbouncer_users=None)
    assert [role for role in ("ann", "bob", "Eve Ng") if not node.refusal(CLIENT, 6432, role)] == ["ann"]
    assert node.refusal(CLIENT, 6432, "pgpool", "postgres", password=VARIABLES["pgmahout_pgpool_password"])
    assert node.sql("SET SESSION AUTHORIZATION pgmahout_pooler; SELECT name FROM pg_roles, pgmahout_lookup(rolname)", "shop") == "ann"
    assert not node.refusal(CLIENT, 5000, "bob")


def test_a_role_without_a_password_is_not_looked_up(node):
    node.sql("CREATE ROLE open LOGIN")
    node.configure(pgbouncer_users="ann, open")
    assert node.sql("SET SESSION AUTHORIZATION pgmahout_pooler; SELECT count(*) FROM pgmahout_lookup('open')", "shop") == "0"
    assert node.refusal(CLIENT, 6432, "open", password="md5")
    node.sql("DROP ROLE open")
