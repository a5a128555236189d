"""A new primary is as good as the old one, and a plan names what the change would end."""

import pytest
from failoverlib import kinds
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, wait_for
from failoverlib.operations import pgmahout
from harmless import answers, at, flat, has_failed_over, meanwhile, roles, status_forgets, status_says
from steps import ask, changed, is_healthy, psql_words, session

pytestmark = pytest.mark.cluster(kinds.INITIAL)
POSITION = "SELECT restart_lsn FROM pg_replication_slots WHERE slot_name = 'barman'"


def test_tables_get_the_statistics_and_the_vacuum_that_were_due(cluster):
    primary, *_ = roles(cluster)
    analyzed = "SELECT count(*) FROM pg_stats WHERE tablename = 'loaded'"
    with session(cluster, at(cluster)) as load:
        assert load("DROP TABLE IF EXISTS loaded; CREATE TABLE loaded AS SELECT generate_series(1, 200000) AS id; SELECT 1;")[-1]
        load("BEGIN; LOCK loaded IN SHARE MODE; SELECT 1;")  # keeps autovacuum away
        assert cluster.psql(primary, "ledger", analyzed) == "0"
        cluster.lab("kill", primary)
    successor = has_failed_over(cluster, primary)
    cluster.lab("boot", primary)
    assert wait_for(lambda: answers(cluster, successor, analyzed, "ledger") == "1", HANGS)
    visible = "SELECT relallvisible > 0 FROM pg_class WHERE relname = 'loaded'"
    assert wait_for(lambda: answers(cluster, successor, visible, "ledger") == "t", HANGS)


def test_another_programs_slot_follows_and_is_named_while_nobody_uses_it(cluster):
    primary, successor, _ = roles(cluster)
    cluster.sql(primary, "SELECT pg_create_physical_replication_slot('barman', true)")
    status_says(cluster, "nobody uses the physical slot barman: it keeps")
    cluster.sql(primary, "CHECKPOINT")
    cluster.sql(primary, "SELECT pg_replication_slot_advance('barman', pg_current_wal_lsn())")
    needed = cluster.sql(primary, POSITION)
    status_says(cluster, "of WAL, would survive")
    changed(cluster, "switchover", "--to", successor)
    assert cluster.sql(successor, f"SELECT pg_walfile_name_offset(restart_lsn) <= pg_walfile_name_offset('{needed}')"
                                  f" FROM ({POSITION}) AS slot") == "t"
    cluster.sql(successor, "SELECT pg_drop_replication_slot('barman')")
    assert wait_for(lambda: not any(cluster.sql(host, POSITION) for host in cluster.names), HANGS)


def test_a_plan_names_an_index_build_and_status_the_index_that_it_leaves(cluster):
    _, successor, _ = roles(cluster)
    ask(cluster, at(cluster), "DROP TABLE IF EXISTS indexed; CREATE TABLE indexed (id int)")
    build = [*psql_words(cluster, at(cluster), LEDGER_PASSWORD), "-c", "CREATE UNIQUE INDEX CONCURRENTLY only_once ON indexed (id)"]
    with session(cluster, at(cluster)) as writer:
        assert writer("BEGIN; INSERT INTO indexed VALUES (1); SELECT 1;") == "1"
        with meanwhile(build):
            assert wait_for(lambda: ask(cluster, at(cluster), "SELECT count(*) FROM pg_stat_progress_create_index") == "1", HANGS)
            assert not wait_for(lambda: "only_once" in pgmahout(cluster, "status").said, 15, 3)
            assert "CREATE INDEX CONCURRENTLY" in flat(changed(cluster, "switchover", "--to", successor))
    status_says(cluster, "public.only_once in ledger")
    assert ask(cluster, at(cluster), "REINDEX INDEX CONCURRENTLY only_once") == ""
    status_forgets(cluster, "only_once")
    is_healthy(cluster)
