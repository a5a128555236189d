"""From PostgreSQL 15 to 17 by pg_upgrade, back, and there again. The tests are one story."""
import os
import re
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import application
import pytest
import subscribers
import upgrades
from failoverlib import scenarios, stacks, told
from failoverlib.cluster import AS_POSTGRES, HANGS, LEDGER_PASSWORD, run, wait_for
from failoverlib.operations import PGMAHOUT, REFUSED, pgmahout
from steps import changed, console, is_healthy, played
from upgrades import FAILED, NEW, OLD, until, upgrade, words_of

PLACE = "/data1/pgsql/space"
# The online way refuses these objects.
AWKWARD = f"""CREATE TABLESPACE space LOCATION '{PLACE}';
CREATE UNLOGGED TABLE scratch TABLESPACE space AS SELECT generate_series(1, 1000) AS n;
CREATE TABLE pictures TABLESPACE space AS SELECT lo_from_bytea(0, 'a picture') AS picture;
""" + application.BY_SEARCH_PATH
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
    assert "upgrade is open" in stacks.playbook(cluster, "site.yml", code=2).replace("to another major version ", "")
    cluster.psql(primary, "bench", "DROP TABLE rights")
    cluster.sql(cluster.others(primary)[0], "ALTER SYSTEM RESET vacuum_defer_cleanup_age")


def test_a_prepared_upgrade_is_cancelled(cluster):
    """The draft is of an archive_command that a way back has cut off."""
    cluster.on(cluster.primary(), *AS_POSTGRES, "touch", f"/data1/pgsql/{NEW}/archive/.000000010000000000000037.partial")
    upgrade(cluster, "cancel", "--yes")
    upgrades.leaves_nothing_of(cluster, NEW)
    assert "pg_stat_statements UPDATE fails" in words_of(upgrade(cluster, "prepare", "--to", NEW, "--yes"))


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


def test_a_new_tablespace_stops_the_copies_and_harms_no_node(cluster):
    upgrade(cluster, "build", "--yes")
    assert "upgrade.stalled" not in upgrades.findings(cluster)
    cluster.everywhere(lambda host: cluster.on(host, "install", "-d", "-o", "postgres", "-m", "700", f"{PLACE}2"))
    application.feed(cluster, cluster.primary(), "bench", f"CREATE TABLESPACE late LOCATION '{PLACE}2';"
                     " CREATE TABLE late TABLESPACE late AS SELECT generate_series(1, 1000) AS n")
    assert wait_for(lambda: "could not create symbolic link" in str(upgrades.findings(cluster).get("upgrade.stalled")), HANGS, 2)
    is_healthy(cluster)
    assert cluster.everywhere(lambda host: cluster.psql(host, "bench", "SELECT sum(n) FROM late")) == ["500500"] * 3
    assert wait_for(lambda: pgmahout(cluster, "backup").code == 0, HANGS, 3)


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
            assert wait_for(lambda: cluster.try_on(trial.primary, "ls", f"/data1/pgsql/{NEW}/data/PG_VERSION"), HANGS, 0.1)
            trial.fault("failover by hand", lambda: changed(cluster, "failover"))
            assert "it was promoted meanwhile" in converting.result().said
        assert cluster.primary() != trial.primary

    played(cluster, impatient, tmp_path)
    assert upgrades.serving(cluster) == {OLD}


def test_power_loss_in_the_conversion_then_the_switch(cluster, tmp_path):
    def cut_off(trial):
        until(cluster, "making the standbys", "switch", then=lambda: trial.power_off(trial.primary))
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


def test_clients_wait_through_a_long_conversion_at_the_same_address(cluster):
    """The lease of a pause is 30 s, and PgBouncer's own limit 120 s. A subscriber that confirms nothing would hold the primary's
    shutdown up."""
    def limits():
        return re.findall(r"^(?:query_wait|client_login)_timeout\|\d+", console(cluster, primary, "SHOW CONFIG"), re.M)

    primary = cluster.primary()
    cluster.move_address(primary)
    subscribers.publish(cluster)
    subscribers.make_slot(cluster, "stuck", False)
    cluster.psql(primary, "ledger", "INSERT INTO ledger (run, id) VALUES ('stuck', 1)")
    cluster.psql(primary, "bench", "INSERT INTO scratch VALUES (0)")
    before = application.contents(cluster)
    client = ("env", f"PGPASSWORD={LEDGER_PASSWORD}", "psql", "-XAt", f"host={cluster.vip} port=6432 user=ledger", "-c", "SHOW server_version")
    # HAProxy would end its session.
    directly = f"host={cluster.node(primary).address} port=5432"
    with subscribers.stuck_client(cluster, "stuck", place=directly), ThreadPoolExecutor() as pool:
        switch = pool.submit(upgrade, cluster, "switch", "--allow-slot-loss", "--yes")
        assert wait_for(lambda: cluster.try_on(primary, "pgrep", "-f", "^[^ ]*bin/pg_upgrade .*--link"), HANGS, 0.1)
        converter = cluster.on(primary, "pgrep", "-of", "^[^ ]*bin/pg_upgrade .*--link")
        cluster.on(primary, "kill", "-STOP", converter)
        waiting = pool.submit(run, *cluster.argv("run", "--", *client))
        time.sleep(125)
        cluster.on(primary, "kill", "-CONT", converter)
        assert waiting.result().stdout.startswith(NEW), waiting.result().stdout
        assert "ANALYZE public.people fails" in words_of(switch.result())
    assert cluster.holders() == [primary]
    assert application.contents(cluster) == before
    assert wait_for(lambda: limits() == ["client_login_timeout|60", "query_wait_timeout|120"], HANGS, 2)
    upgrade(cluster, "back", "--yes")
    subscribers.drop_slot(cluster, "stuck")
    cluster.psql(primary, "ledger", "DROP PUBLICATION everything")


def test_an_upgrade_of_an_earlier_release_copies(cluster, tmp_path):
    """Its record does not speak of links, and so equals that of --copy."""
    def record_says(before, after):
        cluster.everywhere(lambda host: cluster.on(host, *AS_POSTGRES, "sed", "-i", f"s/{before}/{after}/", "/var/lib/pgmahout/upgrade.json"))

    record_says('"links":true', '"later":true')
    before = application.contents(cluster)
    assert "which the standbys copy" in words_of(upgrade(cluster, "check"))
    played(cluster, lambda trial: trial.fault("upgrade", lambda: upgrade(cluster, "--yes")), tmp_path)
    assert application.contents(cluster) == before
    upgrade(cluster, "back", "--yes")
    record_says('"links":false', '"links":true')


def test_the_upgrade_ends_in_an_ordinary_cluster(cluster, tmp_path):
    application.work(cluster)
    cluster.psql(cluster.primary(), "bench", "INSERT INTO scratch VALUES (0); DROP TABLE people")
    cluster.sql(cluster.primary(), "ALTER SYSTEM SET deadlock_timeout = '7s'")
    upgrade(cluster, "build", "--yes")
    application.work(cluster)
    before, old = application.contents(cluster), upgrades.identifier(cluster)
    played(cluster, lambda trial: trial.fault("upgrade", lambda: upgrade(cluster, "--yes", "--json")), tmp_path)
    primary = cluster.primary()
    assert application.contents(cluster) == before
    assert cluster.psql(primary, "bench", "SELECT encode(lo_get(picture), 'escape') FROM pictures") == "a picture"
    assert cluster.psql(primary, "zabbix", "SELECT count(*) > 0 FROM pg_stats WHERE tablename = 'items'") == "t"
    assert cluster.on(primary, *AS_POSTGRES, "psql", "-XAtc", "SHOW deadlock_timeout") == "7s"
    assert cluster.sql(primary, "SELECT pg_tablespace_location(oid) FROM pg_tablespace WHERE spcname = 'space'").startswith(PLACE)
    assert not any(cluster.everywhere(lambda host: cluster.on(host, "find", "/data1/pgsql", "-name", "*pgmahout-copy", "-o", "-name", "pgmahout-upgrade")))
    cluster.psql(primary, "bench", "DROP TABLE scratch")
    for host in cluster.others(primary):
        assert wait_for(lambda: cluster.psql(host, "bench", "SELECT to_regclass('scratch')") == "", HANGS)
        assert application.tables(application.contents(cluster, host)) == application.tables(before)
    old_data = f"/data1/pgsql/{OLD}/data"
    cluster.on(primary, *AS_POSTGRES, "touch", f"{old_data}/server.key", f"{old_data}/pg_dump.sql")
    upgrades.finish(cluster)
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
