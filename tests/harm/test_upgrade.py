"""A major upgrade keeps a node's layout and what is known of its indexes. The tests are one story."""

import pytest
from failoverlib import kinds
from failoverlib.cluster import HANGS, wait_for
from failoverlib.initial import InitialCluster
from failoverlib.lab import play_site
from failoverlib.operations import REFUSED, pgmahout
from harmless import answers, flat, has_failed_over, postmaster, roles, status_forgets, status_says
from steps import changed, is_healthy
from upgrades import NEW, OLD, serving, upgrade

WAL = "/srv/fast/wal"
SETTINGS = f"""pgmahout_repository: none
pgmahout_postgresql_version: {OLD}
pgmahout_monitoring: "off"
pgmahout_postgresql_wal_directory: {WAL}
pgmahout_tablespaces: [/srv/fast/ts]
"""
pytestmark = pytest.mark.cluster(kinds.Kind(lambda: InitialCluster(settings=kinds.BACKUPS + SETTINGS), kinds.deploy_with_backups,
                                            "placed"))


def keeps_its_places(cluster, version):
    is_healthy(cluster)
    assert serving(cluster) == {version}
    for host in cluster.names:
        assert cluster.on(host, "readlink", cluster.sql(host, "SHOW data_directory") + "/pg_wal").startswith(WAL)
        assert wait_for(lambda: answers(cluster, host, "TABLE placed") == "7", HANGS)


def test_a_new_cluster_has_its_wal_on_its_own_disk(cluster):
    primary, *_ = roles(cluster)
    cluster.sql(primary, "CREATE TABLESPACE ts LOCATION '/srv/fast/ts'")
    cluster.sql(primary, "CREATE TABLE placed TABLESPACE ts AS SELECT 7 AS id")
    keeps_its_places(cluster, OLD)


def test_indexes_that_may_be_out_of_order_stop_it(cluster):
    primary, *_ = roles(cluster)
    cluster.sql(primary, """CREATE TABLE sorted (x text COLLATE "de-x-icu" PRIMARY KEY);
                            UPDATE pg_collation SET collversion = '1' WHERE collname = 'de-x-icu'""")
    status_says(cluster, "may be out of order")
    assert "pgmahout reindex comes first" in flat(upgrade(cluster, "--to", NEW, "--yes", code=REFUSED))
    changed(cluster, "reindex")
    status_forgets(cluster, "may be out of order")


def test_the_way_back_is_whole_after_a_rewind(cluster):
    primary, *_ = roles(cluster)
    upgrade(cluster, "--to", NEW, "--yes")
    keeps_its_places(cluster, NEW)
    cluster.forget_changes()
    cluster.lab("partition", primary)
    cluster.sql(primary, "SET synchronous_commit = local; CREATE TABLE diverged ()")
    cluster.lab("kill", primary)
    cluster.lab("heal")
    has_failed_over(cluster, primary)
    cluster.lab("boot", primary)
    keeps_its_places(cluster, NEW)
    assert any("rewind" in str(entry) for entry in cluster.journal(primary))
    upgrade(cluster, "back", "--yes")
    keeps_its_places(cluster, OLD)
    upgrade(cluster, "cancel", "--yes")


def test_a_delayed_standby_that_receives_nothing_yet_stops_no_primary(cluster):
    primary, _, delayed = roles(cluster)
    (cluster.inventory / "host_vars").mkdir(exist_ok=True)
    (cluster.inventory / f"host_vars/{delayed}.yml").write_text("pgmahout_delay_seconds: 120\n", "utf-8")
    cluster.delayed, cluster.never_promoted = delayed, (delayed,)
    play_site(cluster)
    upgrade(cluster, "prepare", "--to", NEW, "--yes")
    upgrade(cluster, "build", "--yes")
    before = postmaster(cluster, primary)
    cluster.sql(primary, "CREATE TABLE recent AS SELECT generate_series(1, 100000)")
    cluster.lab("kill", delayed)
    cluster.lab("boot", delayed)
    assert wait_for(lambda: "does not answer" not in pgmahout(cluster, "status").said, HANGS, 2)
    ended = pgmahout(cluster, "upgrade", "switch", "--yes", seconds=600)
    assert ended.code != 0 and "receives no WAL yet" in flat(ended), ended.said
    assert postmaster(cluster, primary) == before and "PAUSED" not in pgmahout(cluster, "status").said
    assert wait_for(lambda: answers(cluster, delayed, "SELECT status FROM pg_stat_wal_receiver") == "streaming", HANGS, 2)
    upgrade(cluster, "switch", "--yes")
    upgrade(cluster, "finish", "--yes")
    keeps_its_places(cluster, NEW)
    assert "keeps its old data" not in flat(pgmahout(cluster, "status"))
