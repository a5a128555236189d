"""From PostgreSQL 15 to 17 by pg_upgrade, back, and there again. The tests are one story."""
import os
import re
import signal
import subprocess
from concurrent.futures import ThreadPoolExecutor

import application
import pytest
import upgrades
from failoverlib import scenarios, stacks, told
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.operations import PGMAHOUT, REFUSED, pgmahout
from steps import changed, is_healthy, played
from upgrades import NEW, OLD, until, upgrade

FAILED = 5
PLACE = "/data1/pgsql/space"
# The online way refuses these objects.
AWKWARD = f"""CREATE TABLESPACE space LOCATION '{PLACE}';
CREATE UNLOGGED TABLE scratch TABLESPACE space AS SELECT generate_series(1, 1000) AS n;
CREATE TABLE pictures TABLESPACE space AS SELECT lo_from_bytea(0, 'a picture') AS picture"""
pytestmark = pytest.mark.cluster(upgrades.OLD_CLUSTER)


def test_a_failover_records_the_slot_that_it_loses(cluster, tmp_path):
    """PostgreSQL 15 copies no slot without pg_failover_slots."""
    def with_a_slot(trial):
        cluster.psql(trial.primary, "bench", "SELECT pg_create_logical_replication_slot('orders', 'pgoutput')")
        told.expect_status(trial, "the slot is doomed", lambda status: [
            slot["survives"] for slot in status.get("logical_slots", [])] == [False])
        scenarios.power_loss(trial, trial.primary)
        assert told.last_change(trial)["lost_slots"] == ["orders"]
        told.expect_finding(trial, "logical.lost", cluster.primary(), "orders")

    played(cluster, with_a_slot, tmp_path)
    assert cluster.sql(cluster.primary(), "SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'logical'") == "0"
    # The former primary still has it unless it was rewound. It would refuse an upgrade when it leads again.
    cluster.everywhere(lambda host: cluster.sql(
        host, "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = 'orders'"))
    cluster.forget_changes()


def test_the_plan_says_how_long_clients_wait(cluster):
    cluster.everywhere(lambda host: cluster.on(host, "install", "-d", "-o", "postgres", "-m", "700", PLACE))
    application.feed(cluster, cluster.primary(), "bench", AWKWARD)
    # No private server can replay the making of a tablespace.
    assert wait_for(lambda: pgmahout(cluster, "backup").code == 0, HANGS, 3)
    assert re.search(r"clients wait about \d+ s", " ".join(upgrade(cluster, "check", "--to", NEW).said.split()))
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
    assert "upgrade is open" in stacks.playbook(cluster, "site.yml", code=2).replace("to another major version ", "")
    cluster.psql(primary, "bench", "DROP TABLE rights")
    cluster.sql(cluster.others(primary)[0], "ALTER SYSTEM RESET vacuum_defer_cleanup_age")


def test_a_prepared_upgrade_is_cancelled(cluster):
    upgrade(cluster, "cancel", "--yes")
    upgrades.leaves_nothing_of(cluster, NEW)
    upgrade(cluster, "prepare", "--to", NEW, "--yes")


def test_a_killed_check_leaves_nothing(cluster):
    primary = cluster.primary()

    def scratch():
        return cluster.on(primary, "find", f"/data1/pgsql/{NEW}", "-maxdepth", "1", "-name", "data*")

    with subprocess.Popen(cluster.argv("run", "--", PGMAHOUT, "upgrade", "check", "-i", cluster.inventory),
                          start_new_session=True) as running:
        assert wait_for(scratch, HANGS, 0.1)
        os.killpg(running.pid, signal.SIGKILL)
    upgrades.await_agents(cluster)
    assert not scratch()


def test_a_killed_conversion_leaves_the_old_version_serving(cluster, tmp_path):
    def killed(trial):
        trial.fault("the command is killed", lambda: until(cluster, "converting the data", "switch"))
        upgrades.await_agents(cluster)

    played(cluster, killed, tmp_path)
    assert upgrades.serving(cluster) == {OLD}
    assert "failover.paused" not in upgrades.findings(cluster)


def test_a_standby_that_is_promoted_during_the_conversion_keeps_its_commits(cluster, tmp_path):
    """The user takes the waiting clients for an outage."""
    def impatient(trial):
        with ThreadPoolExecutor() as pool:
            converting = pool.submit(upgrade, cluster, "switch", "--yes", code=FAILED)
            assert wait_for(lambda: cluster.try_on(trial.primary, "ls", "/var/lib/pgmahout/upgrade/start"), HANGS)
            trial.fault("failover by hand", lambda: changed(cluster, "failover"))
            assert "it was promoted meanwhile" in converting.result().said
        assert cluster.primary() != trial.primary

    played(cluster, impatient, tmp_path)
    assert upgrades.serving(cluster) == {OLD}


def test_power_loss_in_the_conversion_then_the_switch(cluster, tmp_path):
    def cut_off(trial):
        until(cluster, "gathering statistics", "switch", then=lambda: trial.power_off(trial.primary))
        assert {"failover.paused", "upgrade.switching"} <= set(upgrades.findings(cluster))
        trial.boot(trial.primary)
        upgrade(cluster, "--yes")

    before = application.contents(cluster)
    played(cluster, cut_off, tmp_path)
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


def test_the_upgrade_ends_in_an_ordinary_cluster(cluster, tmp_path):
    application.work(cluster)
    cluster.psql(cluster.primary(), "bench", "INSERT INTO scratch VALUES (0)")
    cluster.sql(cluster.primary(), "ALTER SYSTEM SET deadlock_timeout = '7s'")
    before, old = application.contents(cluster), upgrades.identifier(cluster)
    played(cluster, lambda trial: trial.fault("upgrade", lambda: upgrade(cluster, "--yes", "--json")), tmp_path)
    primary = cluster.primary()
    assert application.contents(cluster) == before
    assert cluster.psql(primary, "bench", "SELECT encode(lo_get(picture), 'escape') FROM pictures") == "a picture"
    assert cluster.psql(primary, "zabbix", "SELECT count(*) > 0 FROM pg_stats WHERE tablename = 'items'") == "t"
    assert cluster.on(primary, *AS_POSTGRES, "psql", "-XAtc", "SHOW deadlock_timeout") == "7s"
    cluster.psql(primary, "bench", "DROP TABLE scratch")
    old_data = f"/data1/pgsql/{OLD}/data"
    cluster.on(primary, *AS_POSTGRES, "touch", f"{old_data}/server.key", f"{old_data}/pg_dump.sql")
    assert f"pgmahout_postgresql_version: {NEW}" in upgrade(cluster, "finish", "--yes").said
    assert cluster.on(primary, "ls", "-A", old_data).split() == ["pg_dump.sql", "server.key"]
    cluster.on(primary, "rm", "-r", old_data)
    assert not any(cluster.everywhere(lambda host: cluster.on(host, "find", PLACE, "-name", f"PG_{OLD}_*")))
    upgrades.is_ordinary(cluster, old, tmp_path)


def test_the_new_version_is_restored_to_a_mark(cluster):
    before = application.contents(cluster)
    assert pgmahout(cluster, "backup", "mark", "after").code == 0
    cluster.psql(cluster.primary(), "zabbix", "DROP TABLE history")
    restored = pgmahout(cluster, "restore", "--to-name", "after", "--yes", seconds=900)
    assert restored.code == 0, restored.said
    is_healthy(cluster)
    assert application.tables(application.contents(cluster)) == application.tables(before)
