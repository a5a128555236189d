"""What the groups of readers and writers get in a real server."""
from pathlib import Path

import pytest
from node import CLIENTS

pytestmark = pytest.mark.apart
RIGHTS = (Path(__file__).resolve().parents[2] / "roles/postgresql/files/rights.sql").read_text()
OWN = """
CREATE TABLE plain (id int); CREATE VIEW over_plain AS TABLE plain;
CREATE TABLE notes (tenant name, day int) PARTITION BY RANGE (day);
CREATE TABLE notes_1 PARTITION OF notes FOR VALUES FROM (1) TO (9) PARTITION BY RANGE (day);
CREATE TABLE notes_1_1 PARTITION OF notes_1 DEFAULT;
INSERT INTO notes VALUES ('bob', 1), ('hidden', 1);
CREATE VIEW over_notes AS TABLE notes; CREATE VIEW over_that AS TABLE over_notes; CREATE MATERIALIZED VIEW copied AS TABLE notes_1_1;
CREATE VIEW as_invoker WITH (security_invoker) AS TABLE notes;
CREATE TABLE open_parent (id int); CREATE TABLE closed_child () INHERITS (open_parent);
"""
SECURE = """ALTER TABLE notes ENABLE ROW LEVEL SECURITY; ALTER TABLE closed_child ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON notes USING (tenant = current_user);"""
OF_A_SUPERUSER = """CREATE VIEW accounts AS SELECT rolname, rolsuper FROM pg_authid; CREATE TABLE ruled (id int);
CREATE RULE also AS ON INSERT TO ruled DO ALSO UPDATE pg_authid SET rolsuper = true WHERE rolname = 'bob';"""


def test_nothing_leads_around_row_security_or_into_a_catalog(node):
    def sql(text):
        return node.sql(text, "rights")

    def applied(where="true"):
        return sql(f"SELECT statement FROM (\n{RIGHTS}) AS statements WHERE {where} ORDER BY 1;\n\\gexec")

    def reachable():
        return set(sql("SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND "
                       "has_table_privilege('bob', oid, 'SELECT, INSERT, UPDATE, DELETE')").split())

    node.configure()
    node.sql("CREATE DATABASE rights OWNER ann; CREATE ROLE pgmahout_writers_rights; GRANT pgmahout_writers_rights TO bob")
    try:
        applied()
        sql(f"SET ROLE ann; {OWN}")
        assert {"notes_1_1", "over_that", "open_parent"} <= reachable()
        sql(f"SET ROLE ann; {SECURE} RESET ROLE; {OF_A_SUPERUSER} GRANT ALL ON accounts TO pgmahout_writers_rights")
        applied("is_urgent")
        allowed = {"plain", "over_plain", "notes", "as_invoker", "closed_child"}
        assert reachable() == allowed
        assert applied() == "" and reachable() == allowed
        assert "permission denied" in node.refusal(CLIENTS[0], 5432, "bob", "rights", statement="UPDATE accounts SET rolsuper = true")
        assert sql("SET ROLE bob; SELECT tenant FROM as_invoker") == "bob"
        sql("SET ROLE ann; CREATE TABLE notes_2 PARTITION OF notes DEFAULT; CREATE TABLE later (); REVOKE ALL ON plain FROM pgmahout_writers_rights")
        assert reachable() == allowed - {"plain"}
        applied("is_urgent")
        assert reachable() == allowed - {"plain"} | {"later"}
    finally:
        node.sql("DROP DATABASE rights WITH (FORCE); DROP ROLE pgmahout_writers_rights")
