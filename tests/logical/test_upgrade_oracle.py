"""The database of PostgreSQL's regression tests goes to the next version, offline and online. The tests are one story.

From 17 to 18 the third host is a witness, and the users have a subscriber.
"""
import re

import pytest
import regression
import subscribers
import upgrades
from application import feed
from failoverlib import kinds
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import pgmahout
from regression import NAME
from steps import is_healthy, played
from third_host import ThirdHostCluster
from upgrades import FAILED, NEW, OLD, upgrade, words_of

# PostgreSQL's own test of pg_upgrade mends these too.
WITH_OLD_LIBRARIES = """SELECT format('DROP FUNCTION IF EXISTS %s CASCADE', oid::regprocedure) FROM pg_proc WHERE probin LIKE '/%' \\gexec"""
TO_18 = """CREATE TABLE lowered (id int PRIMARY KEY, t text); CREATE INDEX by_unicode ON lowered (lower(t COLLATE pg_c_utf8));
INSERT INTO lowered SELECT n, chr(42955) FROM generate_series(1, 9) AS n; -- a letter that is new in 18
CREATE TABLE doubled (a int PRIMARY KEY, b int GENERATED ALWAYS AS (2 * a) STORED); ALTER TABLE doubled REPLICA IDENTITY FULL;"""
# One row of each table. Many refuse that, by design of their tests.
CHANGE_ALL = """SET session_replication_role = replica; DO $$ DECLARE statement text; BEGIN
  FOR statement IN SELECT format('UPDATE ONLY %1$s SET %2$I = %2$I WHERE ctid = (SELECT min(ctid) FROM ONLY %1$s)', c.oid::regclass, attname)
                     FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum = 1 WHERE relkind = 'r' AND c.oid >= 16384 LOOP
    BEGIN EXECUTE statement; EXCEPTION WHEN OTHERS THEN END;
  END LOOP; END $$"""
EMPTY_THE_UNREADABLE = """CREATE TEMP TABLE emptied (name text); DO $$ DECLARE name regclass; BEGIN
  FOR name IN SELECT oid FROM pg_class WHERE relkind = 'r' AND oid >= 16384 AND relpersistence <> 't' LOOP
    BEGIN EXECUTE format('SELECT max(ROW(t.*)::text) FROM ONLY %s t', name);
    EXCEPTION WHEN OTHERS THEN EXECUTE format('TRUNCATE %s', name); INSERT INTO emptied VALUES (name); END;
  END LOOP; END $$; TABLE emptied"""


def with_a_witness():
    cluster = ThirdHostCluster()
    cluster.configure("pgmahout_logical_slots: true\npgmahout_monitoring: 'off'\n"
                      "pgmahout_max_replication_slots: 20\npgmahout_max_wal_senders: 20\npgmahout_postgresql_settings: {max_worker_processes: 20}\n")
    return cluster


pytestmark = pytest.mark.cluster(kinds.Kind(with_a_witness, kinds.deploy_with_backups, "upgradable") if OLD == "17" else upgrades.OLD_CLUSTER)


def run_sql(cluster, script):
    return feed(cluster, cluster.primary(), NAME, script)


def forget_versions_of_columns(cluster):
    """17.12 stores them, and 18.6, which is older, cannot take them. The columns then are as 17.11 has made them.
    Composite values hold the version too, so their tables are emptied."""
    for database in ("postgres", "ledger", NAME):
        cluster.psql(cluster.primary(), database, "UPDATE pg_attribute SET attoptions = (SELECT array_agg(option) FROM unnest(attoptions)"
                     " AS option WHERE option !~ '^pg_attver=') WHERE attrelid >= 16384 AND attoptions IS NOT NULL")
    print(run_sql(cluster, EMPTY_THE_UNREADABLE))


def expect_same(cluster, before, version):
    is_healthy(cluster)
    assert {cluster.sql(host, "SHOW server_version_num")[:2] for host in cluster.servers} == {version}
    if version == "18":
        for host in cluster.servers:
            assert int(cluster.psql(host, NAME, "SET enable_seqscan = off; SELECT count(*) FROM lowered WHERE lower(t COLLATE pg_c_utf8) = chr(612)"))
    after = regression.state(cluster)
    assert len(before) > 3000 and (sorted(before - after), sorted(after - before)) == ([], [])


def test_a_schema_that_cannot_go_is_found_while_clients_write(cluster):
    regression.install(cluster, OLD)
    run_sql(cluster, WITH_OLD_LIBRARIES)
    started = cluster.sql(cluster.primary(), "SELECT pg_postmaster_start_time()")
    if OLD == "15":
        run_sql(cluster, "ALTER TABLE tab_core_types DROP aclitem")
        assert 'must not be a generated column (ALTER TABLE ONLY "public"."gtest_normal_child"' in words_of(
            upgrade(cluster, "--to", NEW, "--yes", code=FAILED))
        run_sql(cluster, "DROP TABLE gtest_normal_child, gtest_normal_child2")
    else:
        run_sql(cluster, TO_18)
        prepared = pgmahout(cluster, "upgrade", "prepare", "--to", NEW, "--yes", seconds=1200)
        if 'unrecognized parameter "pg_attver"' in prepared.said:
            forget_versions_of_columns(cluster)
            prepared = upgrade(cluster, "check")
        assert prepared.code == 0 and re.search("pg_upgrade warns: .*Unicode.*by_unicode", words_of(prepared)), prepared.said
    assert cluster.sql(cluster.primary(), "SELECT pg_postmaster_start_time()") == started


def test_offline(cluster, tmp_path):
    before = regression.state(cluster)
    played(cluster, lambda trial: trial.fault("upgrade", lambda: upgrade(cluster, "--yes")), tmp_path)
    expect_same(cluster, before, NEW)
    assert len({regression.logged_rows(cluster, host) for host in cluster.servers}) == 1
    upgrade(cluster, "back", "--yes")
    expect_same(cluster, before, OLD)


@pytest.mark.skipif(OLD != "17", reason="pg_upgrade takes slots along from 17 on")
def test_a_subscriber_goes_on_and_an_unread_slot_is_given_up(cluster, tmp_path):
    count = "SELECT count(*) FROM ledger"
    subscribers.publish(cluster)
    with subscribers.subscriber(cluster) as theirs:
        theirs.subscribe("orders")
        subscribers.make_slot(cluster, "forgotten", False)
        assert upgrades.obstacles(cluster)[0] == {"slots": "forgotten, which no client reads"}
        ended = []
        played(cluster, lambda trial: trial.fault("upgrade", lambda: ended.append(upgrade(cluster, "--allow-slot-loss", "--yes"))), tmp_path)
        assert "the slot forgotten had unread changes" in words_of(ended[0])
        assert wait_for(lambda: theirs.sql("orders", count) == cluster.psql(cluster.primary(), "ledger", count) != "0", HANGS)
    upgrade(cluster, "back", "--yes")
    is_healthy(cluster)
    for slot in ("orders", "forgotten"):
        for host in cluster.servers:
            cluster.try_on(host, "runuser", "-u", "postgres", "--", "psql", "-c", f"SELECT pg_drop_replication_slot('{slot}')")


def test_online_with_what_the_check_admits(cluster, tmp_path):
    def tables_in(evidence):
        return re.findall(rf"{NAME}: (\S+?)(?:;| \(|$)", evidence)

    upgrade(cluster, "cancel", "--yes")
    if OLD == "15":
        feed(cluster, cluster.primary(), "bench", upgrades.IDENTITIES)
    else:
        # By its own default, 18 runs ten subscriptions.
        run_sql(cluster, "SELECT 'CREATE DATABASE tenant' || n FROM generate_series(1, 8) AS n \\gexec")
    cluster.psql(cluster.primary(), "ledger", "ALTER TABLE ledger REPLICA IDENTITY FULL")
    failed, _ = upgrades.obstacles(cluster, "--online")
    assert ("doubled (its identity has the generated column" in failed["identity"]) == (NEW == "18")
    run_sql(cluster, "SELECT lo_unlink(oid) FROM pg_largeobject_metadata; DROP TABLE trigger_parted;"
            + "".join(f"ALTER TABLE IF EXISTS {name} REPLICA IDENTITY FULL;" for name in tables_in(failed["identity"])))
    failed, _ = upgrades.obstacles(cluster, "--online")
    run_sql(cluster, "".join(f"DROP TABLE IF EXISTS {name} CASCADE;" for rule in ("identity", "unlogged") for name in tables_in(failed[rule])))
    for phase in (("prepare", "--to", NEW, "--online"), ("build",)):
        upgrade(cluster, *phase, "--yes")
    for phases, version in (((), NEW), (("back",), OLD)):
        run_sql(cluster, CHANGE_ALL)
        before = regression.state(cluster)
        played(cluster, lambda trial: trial.fault("switch", lambda: upgrade(cluster, *phases, "--yes")), tmp_path)
        expect_same(cluster, before, version)
