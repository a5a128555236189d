"""Users, rights, parameters and extensions are changed with `pgmahout apply`, and `pgmahout queries` shows the load.

The tests are one story, on Debian 13.
"""
import json
import time

import pytest
from failoverlib import kinds, site
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, wait_for
from failoverlib.operations import invalid, pgmahout
from lablib.systems import SYSTEM
from steps import ask, changed, keep_authority, session

ODD = "Net's book"
USERS = [{"name": name, "password": LEDGER_PASSWORD} for name in ("ledger", "reports", "clerk")]
DATABASES = [{"name": "ledger", "owner": "ledger", "readers": ["reports"], "writers": ["clerk"]},
             {"name": ODD, "owner": "ledger", "readers": ["reports"]},
             {"name": "german", "owner": "ledger", "locale": "de_DE.UTF-8"}]
EXTENSIONS = [{"name": "pg_stat_statements", "database": "postgres"},
              *({"name": name, "database": "ledger"} for name in ("vector", "pg_cron"))]
PLACES = """SET ROLE ledger;
CREATE TABLE places (name text, taste vector(2));
CREATE INDEX ON places USING hnsw (taste vector_l2_ops);
INSERT INTO places VALUES ('Seoul', '[1,1]'), ('Busan', '[5,5]');
CREATE TABLE ticks (at timestamptz DEFAULT now());
RESET ROLE;
SELECT cron.schedule('tick', '1 second', 'INSERT INTO ticks DEFAULT VALUES')"""
NEAREST = "SELECT name FROM places ORDER BY taste <-> '[4,4]' LIMIT 1"
RULE = {"type": "host", "database": "ledger", "user": "reports", "address": "10.9.0.0/24", "method": "scram-sha-256"}
pytestmark = pytest.mark.cluster(kinds.INITIAL)


def apply(cluster, *words, code=0, **settings):
    if settings:
        cluster.configure(json.dumps({"pgmahout_users": USERS, "pgmahout_databases": DATABASES,
                                      **{f"pgmahout_{name}": value for name, value in settings.items()}}))
    ended = pgmahout(cluster, "apply", *words, seconds=900)
    print(f"$ pgmahout apply {' '.join(words)}\n{ended.said}      {ended.seconds:.1f} s", flush=True)
    assert ended.code == code
    return " ".join(ended.said.split())


def login(cluster, role, port=5000):
    return f"host={cluster.vip} port={port} dbname=ledger user={role}"


def test_a_user_is_added_without_site_yml(cluster):
    keep_authority(cluster)
    assert "would change" in apply(cluster, "--check", postgresql_hba=[RULE])
    assert ask(cluster, login(cluster, "reports"), "SELECT 1") != "1"
    apply(cluster)
    for port in (5000, cluster.port):
        assert ask(cluster, login(cluster, "reports", port), "SELECT 1") == "1"
    # By default this PgBouncer admits the first user only.
    assert "no such user" in ask(cluster, login(cluster, "reports", 6432), "SELECT 1")


def test_a_rule_for_another_network_opens_the_firewall(cluster):
    assert all("10.9.0.0/24" in rules for rules in cluster.everywhere(lambda host: cluster.on(host, "nft", "list", "table", "inet", "pgmahout")))


def test_a_larger_change_is_refused(cluster):
    assert "more than a small change: backup" in apply(cluster, code=5, backup_keep_days=3)


def test_new_databases_do_not_sort_by_the_system_unless_they_ask(cluster):
    providers = "SELECT string_agg(datlocprovider, '' ORDER BY datname) FROM pg_database WHERE datname IN ('german', 'ledger')"
    assert cluster.sql(cluster.primary(), providers) == "cb"


def test_readers_and_writers_get_later_tables_too(cluster):
    def run(role, statement):
        return ask(cluster, login(cluster, role), statement)

    assert run("ledger", "CREATE SCHEMA later; CREATE TABLE later.notes (id serial, note text)") == ""
    assert run("clerk", "INSERT INTO later.notes (note) VALUES ('a') RETURNING id") == "1"
    assert run("reports", "SELECT note FROM later.notes") == "a"
    assert run("reports", "SELECT count(*) >= 0 FROM ledger") == "t"
    for role, statement in (("reports", "DELETE FROM later.notes"), ("clerk", "TRUNCATE later.notes"),
                            ("clerk", "CREATE TABLE later.own ()")):
        assert "permission denied" in run(role, statement)


def test_queries_shows_the_heaviest_and_who_blocks_whom(cluster):
    direct, primary = login(cluster, "ledger"), cluster.primary()
    ask(cluster, direct, "SELECT pg_sleep(4) AS heavy")
    with session(cluster, direct) as holder, session(cluster, direct) as waiter:
        blocking = int(holder("BEGIN; LOCK later.notes; SELECT pg_backend_pid();"))
        waiting = int(waiter("SELECT pg_backend_pid(); SELECT 'password=Of-a-user-1' FROM later.notes;"))
        time.sleep(2)
        text, ended = pgmahout(cluster, "queries").said, pgmahout(cluster, "queries", "--json")
        holder("ROLLBACK; SELECT 1;")
    print(text)
    found = ended.document()
    assert not invalid(ended, "queries.json") and "heavy" in text and "Of-a-user-1" not in text + ended.said
    assert "heavy" in found["statements"][0]["query"]
    assert [(each["pid"], each["blocked_by"]) for each in found["waits"]] == [(waiting, [blocking])]
    assert [each["pid"] for each in found["transactions"] if each["blocks"]] == [blocking]
    log = cluster.on(primary, "sh", "-c", f"cat /var/log/postgresql/postgresql-{SYSTEM.postgresql}-main.log")
    assert "statement: SELECT pg_sleep(4)" in log and f"process {waiting} still waiting" in log
    assert pgmahout(cluster, "queries", cluster.others(primary)[0]).code == 0


def jobs_run(cluster):
    def ticks():
        return int(cluster.psql(cluster.primary(), "ledger", "SELECT count(*) FROM ticks"))

    before = ticks()
    return wait_for(lambda: ticks() > before, HANGS)


def test_an_extension_is_one_line(cluster):
    """Meanwhile a reader is taken out, and a right that was revoked comes back."""
    cluster.psql(cluster.primary(), "ledger", "REVOKE ALL ON later.notes FROM pgmahout_writers_ledger")
    assert "must restart for" in apply(cluster, extensions=EXTENSIONS, databases=[DATABASES[0] | {"readers": []}, *DATABASES[1:]])
    changed(cluster, "restart")
    apply(cluster)
    assert "permission denied" in ask(cluster, login(cluster, "reports"), "SELECT note FROM later.notes")
    assert ask(cluster, login(cluster, "clerk"), "SELECT note FROM later.notes") == "a"
    cluster.psql(cluster.primary(), "ledger", PLACES)
    assert jobs_run(cluster) and cluster.psql(cluster.primary(), "ledger", NEAREST) == "Busan"


def test_site_yml_has_nothing_to_add(cluster):
    site.second_run_changes_nothing(cluster)
