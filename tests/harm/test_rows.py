"""Deleted rows come back beside the present ones, and nothing else changes."""

import pytest
from failoverlib import kinds
from failoverlib.operations import REFUSED, pgmahout
from harmless import at, data_of, roles, service
from steps import ask

pytestmark = pytest.mark.cluster(kinds.INITIAL)
SHOP = r"""
CREATE TYPE mood AS ENUM ('good', 'bad');
CREATE TABLE "Orders" (id serial PRIMARY KEY, "it's" text, mood mood, price float8, twice int GENERATED ALWAYS AS (id * 2) STORED);
INSERT INTO "Orders" ("it's", mood, price) VALUES (E'\\.\n', 'good', 0.1::float8 + 0.2), ('Ж', 'bad', NULL), (NULL, NULL, 1);
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC
"""
ROWS = 'TABLE "Orders" ORDER BY id'


def test_deleted_rows_come_back(cluster):
    node = roles(cluster)[1]
    assert ask(cluster, at(cluster), SHOP) == ""
    before = ask(cluster, at(cluster), ROWS)
    assert pgmahout(cluster, "backup", "mark", "whole").code == 0
    ask(cluster, at(cluster), 'DELETE FROM "Orders" WHERE id < 3; INSERT INTO "Orders" DEFAULT VALUES')
    present = ask(cluster, at(cluster), ROWS)
    words = ("restore", "--database", "ledger", "--table", '"Orders"', "--to-name", "whole", "--as")
    # A test restore holds this lock.
    with service(cluster, node, "flock", f"{data_of(cluster, node)}.pgmahout-restored.lock", "sleep", "15"):
        ended = pgmahout(cluster, *words, "as it was", "--on", node)
    assert "waiting for another restore" in ended.said
    assert 'public."as it was" has 3 rows, and belongs to ledger' in ended.said and ended.code == 0, ended.said
    assert ask(cluster, at(cluster), 'TABLE "as it was" ORDER BY id') == before
    assert ask(cluster, at(cluster), ROWS) == present
    assert ask(cluster, at(cluster), 'INSERT INTO "Orders" DEFAULT VALUES RETURNING id') == "5"
    assert ask(cluster, at(cluster), """SELECT has_table_privilege('public', '"as it was"', 'SELECT')""") == "f"
    ended = pgmahout(cluster, *words, "Orders")
    assert ended.code == REFUSED and "has Orders already" in ended.said, ended.said


def test_no_check_of_a_domain_runs_as_the_superuser(cluster):
    assert ask(cluster, at(cluster), """CREATE DOMAIN own AS int CHECK (current_user = 'ledger');
        CREATE TABLE checked (one own, many own[]); INSERT INTO checked VALUES (1, '{2}')""") == ""
    assert pgmahout(cluster, "backup", "mark", "checked").code == 0
    ended = pgmahout(cluster, "restore", "--database", "ledger", "--table", "checked", "--to-name", "checked", "--as", "earlier")
    assert ended.code == 0, ended.said
    assert ask(cluster, at(cluster), "INSERT INTO checked SELECT one, many::own[] FROM earlier RETURNING *") == "1|{2}"


def test_a_dump_stops_at_a_table_that_exists(cluster, here):
    dump = here / "orders.sql"
    assert pgmahout(cluster, "restore", "--database", "ledger", "--table", '"Orders"', "--to-name", "whole", "--out", dump).code == 0
    assert "already exists" in ask_file(cluster, dump)
    assert ask(cluster, at(cluster), 'INSERT INTO "Orders" DEFAULT VALUES RETURNING id') == "6"


def ask_file(cluster, file):
    return ask(cluster, at(cluster), rf"\i {file}")
