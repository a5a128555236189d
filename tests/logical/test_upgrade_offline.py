"""From PostgreSQL 15 to 17 by pg_upgrade, and back. The tests are one story."""
import re

import application
import pytest
import upgrades
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.operations import REFUSED, pgmahout
from steps import is_healthy, played
from upgrades import FAILED, NEW, OLD, until, upgrade, words_of

PLACE = "/data1/pgsql/space"
# The online way refuses these objects.
AWKWARD = f"""CREATE TABLESPACE space LOCATION '{PLACE}';
CREATE UNLOGGED TABLE scratch TABLESPACE space AS SELECT generate_series(1, 1000) AS n;
CREATE TABLE pictures TABLESPACE space AS SELECT lo_from_bytea(0, 'a picture') AS picture;
""" + application.BY_SEARCH_PATH
pytestmark = pytest.mark.cluster(upgrades.OLD_CLUSTER)


def test_the_plan_says_how_long_clients_wait(cluster):
    cluster.everywhere(lambda host: cluster.on(host, "install", "-d", "-o", "postgres", "-m", "700", PLACE))
    application.feed(cluster, cluster.primary(), "bench", AWKWARD)
    # No private server can replay the making of a tablespace.
    assert wait_for(lambda: pgmahout(cluster, "backup").code == 0, HANGS, 3)
    said = words_of(upgrade(cluster, "check", "--to", NEW))
    assert re.search(r"clients wait about \d+ s", said) and "public.norm(text) uses unaccent without its schema" in said
    assert "postgres may not write in /srv" in " ".join(upgrade(
        cluster, "--to", NEW, "--data-directory", "/srv/data", "--yes", code=REFUSED).said.split())
    upgrade(cluster, "--to", "14", "--yes", "--json", code=REFUSED)
    assert "upgrade.open" not in upgrades.findings(cluster)


def test_pg_upgrade_judges_before_anything_stops(cluster):
    primary = cluster.primary()
    cluster.psql(primary, "bench", "CREATE TABLE rights (item aclitem)")
    cluster.sql(cluster.others(primary)[0], "ALTER SYSTEM SET vacuum_defer_cleanup_age = 1")
    automatic = f"/data1/pgsql/{OLD}/data/postgresql.auto.conf"
    cluster.on(cluster.others(primary)[1], "sh", "-c", f"echo \"wal_compression = 'a secret'\" >>{automatic}")
    said = upgrade(cluster, "--to", NEW, "--yes", code=FAILED).said
    assert "public.rights.item" in said and "vacuum_defer_cleanup_age" in said
    assert "wal_compression" in said and "secret" not in said
    cluster.sql(cluster.others(primary)[1], "ALTER SYSTEM RESET wal_compression")
    cluster.psql(primary, "bench", "DROP TABLE rights")
    cluster.sql(cluster.others(primary)[0], "ALTER SYSTEM RESET vacuum_defer_cleanup_age")


def test_a_prepared_upgrade_is_cancelled(cluster):
    """The draft is of an archive_command that a way back has cut off."""
    cluster.on(cluster.primary(), *AS_POSTGRES, "touch", f"/data1/pgsql/{NEW}/archive/.000000010000000000000037.partial")
    upgrade(cluster, "cancel", "--yes")
    upgrades.leaves_nothing_of(cluster, NEW)
    assert "pg_stat_statements UPDATE fails" in words_of(upgrade(cluster, "prepare", "--to", NEW, "--yes"))


def test_power_loss_in_the_conversion_then_the_switch(cluster, tmp_path):
    """The second repository is down meanwhile, and gets its WAL late."""
    def cut_off(trial):
        until(cluster, "making the standbys", "switch", then=lambda: trial.power_off(trial.primary))
        assert {"failover.paused", "upgrade.switching"} <= set(upgrades.findings(cluster))
        trial.boot(trial.primary)
        upgrade(cluster, "--yes")

    cluster.hurt = True
    assert wait_for(lambda: pgmahout(cluster, "backup", "--second").code == 0, HANGS, 3)
    cluster.on(cluster.names[0], "chmod", "0", upgrades.SECOND)
    cluster.psql(cluster.primary(), "bench", "CREATE TABLE late AS SELECT 'before the upgrade'::text AS row")
    before, old = application.contents(cluster), upgrades.identifier(cluster)
    played(cluster, cut_off, tmp_path)
    cluster.on(cluster.names[0], "chmod", "1777", upgrades.SECOND)
    for host in cluster.names:
        assert wait_for(lambda: not cluster.on(host, "find", "/data1/pgsql", "-path", "*/waiting-second*/0*"), HANGS), host
    dump = pgmahout(cluster, "restore", "--second", "--of", old, "--latest", "--database", "bench", "--table", "late", "--out", "-")
    assert dump.code == 0 and "before the upgrade" in dump.said, dump.said
    assert upgrades.has_its_wal_apart(cluster)
    assert cluster.psql(cluster.primary(), "bench", "SELECT encode(lo_get(picture), 'escape') FROM pictures") == "a picture"
    assert upgrades.serving(cluster) == {NEW}
    assert cluster.everywhere(lambda host: cluster.sql(host, "SHOW data_checksums")) == ["on"] * 3
    assert application.tables(application.contents(cluster)) == application.tables(before)


def test_the_way_back_says_what_it_loses(cluster):
    before = application.contents(cluster)
    application.work(cluster)
    said = " ".join(upgrade(cluster, "back", "--yes").said.split())
    assert int(re.search(r"LOSE everything that was written since \S+ (\d+) transactions", said)[1]) >= 50
    is_healthy(cluster)
    assert upgrades.serving(cluster) == {OLD}
    assert application.contents(cluster) == before
