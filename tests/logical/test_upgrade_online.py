"""From PostgreSQL 15 to 17 by logical replication, back, and there again, while clients write. The tests are one story."""
from concurrent.futures import ThreadPoolExecutor

import application
import pytest
import upgrades
from application import ODD
from failoverlib.cluster import AS_POSTGRES, HANGS, Failed, wait_for
from failoverlib.operations import REFUSED
from ledgerlib import receipts
from steps import played
from upgrades import FAILED, NEW, OLD, ROUTES, until, upgrade, words_of

BESIDE = ("-h", "/var/lib/pgmahout/upgrade", "-p", "5431")
OBSTACLES = """CREATE UNLOGGED TABLE scratch (n int PRIMARY KEY); SELECT lo_from_bytea(4711, 'a picture');
CREATE TABLE notes (note json); ALTER TABLE notes REPLICA IDENTITY FULL; CREATE EXTENSION ip4r;
SELECT pg_create_logical_replication_slot('of_a_user', 'pgoutput');
CREATE TYPE letter AS (body json); CREATE TABLE letters (one letter); ALTER TABLE letters REPLICA IDENTITY FULL;
CREATE TABLE hashed (a text, h text GENERATED ALWAYS AS (md5(a)) STORED PRIMARY KEY);
CREATE TABLE keyed (id int PRIMARY KEY, note json); ALTER TABLE keyed REPLICA IDENTITY FULL; INSERT INTO keyed VALUES (1, '1');
CREATE TABLE shops (id int PRIMARY KEY); CREATE TABLE sales (id int PRIMARY KEY REFERENCES shops) PARTITION BY LIST (id);
CREATE TABLE all_sales PARTITION OF sales DEFAULT;
CREATE TABLE outbox (id serial PRIMARY KEY, written xid8 DEFAULT pg_current_xact_id());
CREATE ROLE admin CREATEROLE; CREATE ROLE former; CREATE TABLE owned (id int PRIMARY KEY); ALTER TABLE owned OWNER TO former;
CREATE TABLE audit (id serial PRIMARY KEY);
CREATE FUNCTION audit() RETURNS event_trigger LANGUAGE plpgsql SECURITY DEFINER AS 'BEGIN INSERT INTO public.audit DEFAULT VALUES; END';
CREATE EVENT TRIGGER audit ON ddl_command_end EXECUTE FUNCTION audit();
ALTER DATABASE zabbix IS_TEMPLATE true; ALTER SYSTEM SET max_slot_wal_keep_size = '48MB'; SELECT pg_reload_conf();
""" + application.BY_SEARCH_PATH
WAYS_OUT = """DROP TABLE scratch, notes, letters, hashed; SELECT lo_unlink(4711); SELECT pg_drop_replication_slot('of_a_user');
ALTER DATABASE zabbix IS_TEMPLATE false; ALTER SYSTEM RESET max_slot_wal_keep_size; SELECT pg_reload_conf();
ALTER FUNCTION norm SET search_path = public;
""" + upgrades.IDENTITIES
# Each savepoint takes a transaction id, and none on a subscriber.
WORK = """DO $$BEGIN FOR n IN 1..5000 LOOP BEGIN INSERT INTO outbox DEFAULT VALUES; EXCEPTION WHEN unique_violation THEN END; END LOOP; END$$;
INSERT INTO outbox DEFAULT VALUES; UPDATE keyed SET note = '2'; UPDATE people SET name = name || 'é';"""
ROLES = """CREATE ROLE "late {0}" LOGIN CREATEDB PASSWORD 'Of-the-lab-{0}' IN ROLE pg_monitor;
GRANT CONNECT ON DATABASE zabbix TO "late {0}"; ALTER ROLE "late {0}" IN DATABASE bench SET search_path = "A b", public;
ALTER DATABASE bench SET work_mem = '{0}MB'; ALTER SYSTEM SET deadlock_timeout = '{0}s'; DROP ROLE IF EXISTS "late {1}" """
SHARED = """SELECT rolname, rolpassword, rolcreatedb, pg_has_role(oid, 'pg_monitor', 'member'),
  has_database_privilege(oid, 'zabbix', 'connect') FROM pg_authid WHERE rolname !~ '^pg' ORDER BY 1;
SELECT unnest(setconfig) FROM pg_db_role_setting WHERE setrole::regrole::text !~ '^pg' ORDER BY 1;
SELECT setting FROM pg_file_settings WHERE name = 'deadlock_timeout'"""
pytestmark = pytest.mark.cluster(upgrades.OLD_CLUSTER)


def state(cluster):
    return application.contents(cluster), application.feed(cluster, cluster.primary(), "postgres", SHARED)


def switched(cluster, directory, phase, number):
    """With changes that logical replication does not carry, and under the ledger."""
    primary = cluster.primary()
    if number > 1:
        cluster.sql(primary, f'REVOKE ALL ON DATABASE zabbix FROM "late {number - 1}"')
    application.feed(cluster, primary, "postgres", ROLES.format(number, number - 1))
    application.work(cluster)
    application.feed(cluster, primary, "bench", WORK)
    before = state(cluster)
    played(cluster, lambda trial: trial.fault(phase, lambda: upgrade(cluster, phase, "--yes")), directory, ROUTES)
    # PgBouncer's client gets no error, but the ledger's own patience is shorter than the switch.
    errors = receipts.read(next(directory.glob("*/pooler"))).errors
    assert all(error.startswith("no answer") for error in errors), errors
    assert upgrades.serving(cluster) == {OLD if phase == "back" else NEW}
    assert state(cluster) == before
    assert cluster.psql(primary, "bench", "SELECT max(written) < pg_current_xact_id() FROM outbox") == "t"


def test_the_check_names_every_obstacle_at_once(cluster):
    primary = cluster.primary()
    standby = cluster.others(primary)[0]
    application.feed(cluster, primary, "bench", OBSTACLES)
    cluster.on(standby, "sh", "-c", "printf 'Package: postgresql-17-ip4r\nPin: version *\nPin-Priority: -1\n' "
               ">/etc/apt/preferences.d/none; mkdir /data1/pgsql/17; mount -t tmpfs -o size=50m small /data1/pgsql/17")
    cluster.sql(primary, "CHECKPOINT")
    cluster.sql(primary, "SELECT count(pg_logical_emit_message(true, '', repeat('x', 1 << 20))) FROM generate_series(1, 300)")
    failed, notes = upgrades.obstacles(cluster, "--online")
    expected = {"identity": ("pgbench_history", "notes", "letters", "hashed"), "unlogged": ("scratch",), "large_objects": ("bench",),
                "slots": ("of_a_user",), "packages": (standby, "postgresql-17-ip4r"), "room": (standby,), "templates": ("zabbix",),
                "functions": ("norm(text) uses unaccent",), "write_rate": ("of 48 MB",)}
    assert set(failed) == set(expected)
    assert all(word in failed[name] for name, words in expected.items() for word in words)
    assert "keyed" not in failed["identity"] and "TRUNCATE of public.shops" in notes and "admin can change only" in notes
    cluster.on(standby, "sh", "-c", "rm /etc/apt/preferences.d/none; umount /data1/pgsql/17; rmdir /data1/pgsql/17")
    application.feed(cluster, primary, "bench", WAYS_OUT)
    upgrade(cluster, "check", "--to", NEW, "--online")


def test_the_preparation(cluster):
    upgrade(cluster, "prepare", "--to", NEW, "--online", "--yes")
    assert "refuses DDL" in str(upgrades.findings(cluster)["upgrade.open"])


@pytest.mark.parametrize("statement", ["CREATE TABLE more (n int)", "ALTER TABLE secrets ADD more int", "DROP TABLE secrets",
                                       "CREATE INDEX CONCURRENTLY ON secrets (t)", "REFRESH MATERIALIZED VIEW days",
                                       "SET session_replication_role = replica; GRANT ALL ON secrets TO zabbix"])
def test_ddl_is_refused(cluster, statement):
    with pytest.raises(Failed, match=f"refused during the upgrade from PostgreSQL {OLD} to {NEW}"):
        cluster.psql(cluster.primary(), ODD, statement)
    assert cluster.psql(cluster.primary(), ODD, """CREATE TEMP TABLE mine (n serial PRIMARY KEY); CREATE INDEX ON mine (n);
        DROP TABLE mine; SELECT count(*) FROM pg_index WHERE indrelid = 'secrets'::regclass""") == "1"


def test_a_transaction_that_is_prepared_when_the_copy_ends_arrives(cluster):
    primary = cluster.primary()

    def runs(program):
        return lambda: cluster.try_on(primary, "pgrep", "-f", f"^[^ ]*bin/{program}")

    with ThreadPoolExecutor() as pool:
        build = pool.submit(upgrade, cluster, "build", "--yes")
        assert wait_for(runs("pg_basebackup"), HANGS, 0.05)
        cluster.psql(primary, "bench", "BEGIN; INSERT INTO owned VALUES (7); PREPARE TRANSACTION 'late'")
        assert wait_for(runs("pg_upgrade .*--link"), HANGS)
        cluster.psql(primary, "bench", "COMMIT PREPARED 'late'")
        build.result()
    assert wait_for(lambda: application.feed(cluster, primary, "bench", "TABLE owned", *BESIDE) == "7\n", HANGS)


def test_a_change_that_passes_the_ban_refuses_the_switch(cluster):
    def past_the_ban(statement):
        cluster.psql(cluster.primary(), "bench", "ALTER EVENT TRIGGER pgmahout_upgrade_end DISABLE; ALTER EVENT TRIGGER pgmahout_upgrade_drop DISABLE;"
                     f" {statement}; ALTER EVENT TRIGGER pgmahout_upgrade_end ENABLE ALWAYS; ALTER EVENT TRIGGER pgmahout_upgrade_drop ENABLE ALWAYS")

    past_the_ban("CREATE TABLE hotfix (id int PRIMARY KEY)")
    assert f"only PostgreSQL {OLD} has the column public.hotfix.id" in words_of(upgrade(cluster, "switch", "--yes", code=REFUSED))
    past_the_ban("DROP TABLE hotfix; ALTER INDEX pgbench_tellers_pkey SET (fillfactor = 70)")
    assert "a change of the index public.pgbench_tellers_pkey" in words_of(upgrade(cluster, "switch", "--yes", code=REFUSED))
    past_the_ban("ALTER INDEX pgbench_tellers_pkey RESET (fillfactor)")
    cluster.psql(cluster.primary(), "bench", "COMMENT ON ROLE former IS 'has left'; GRANT SET ON PARAMETER log_statement TO former")
    cluster.psql(cluster.primary(), "bench", "REASSIGN OWNED BY former TO admin")
    assert "the table public.owned of admin" in words_of(upgrade(cluster, "switch", "--yes", code=REFUSED))
    cluster.psql(cluster.primary(), "bench", "REASSIGN OWNED BY admin TO former")


def test_the_rehearsal_finds_a_changed_row(cluster, tmp_path):
    def change(by):
        application.feed(cluster, cluster.primary(), "bench", "SET default_transaction_read_only = off;"
                         f" UPDATE pgbench_accounts SET bid = bid + {by} WHERE aid = 4711", *BESIDE)

    def rehearsed(trial):
        change(1)
        assert "differ between the versions: bench: public.pgbench_accounts\n" in upgrade(
            cluster, "rehearse", "--yes", code=FAILED).said
        change(-1)
        trial.fault("rehearse", lambda: upgrade(cluster, "rehearse", "--yes"))

    played(cluster, rehearsed, tmp_path)


def test_the_switch(cluster, tmp_path):
    switched(cluster, tmp_path, "switch", 1)


def test_a_late_comment_and_right_of_a_role_have_come_along(cluster):
    assert cluster.sql(cluster.primary(), "SELECT has_parameter_privilege('former', 'log_statement', 'SET')") == "t"
    assert cluster.sql(cluster.primary(), "SELECT shobj_description('former'::regrole, 'pg_authid')") == "has left"


def test_the_way_back_loses_nothing(cluster, tmp_path):
    cluster.sql(cluster.primary(), "SET ROLE admin; CREATE ROLE of_the_admin")
    switched(cluster, tmp_path, "back", 2)


def test_power_loss_in_the_switch(cluster, tmp_path):
    def cut_off(trial):
        until(cluster, f"starting PostgreSQL {NEW}", "switch", then=lambda: trial.power_off(trial.primary))
        assert {"failover.paused", "upgrade.switching"} <= set(upgrades.findings(cluster))
        trial.boot(trial.primary)
        upgrade(cluster, "switch", "--yes")

    played(cluster, cut_off, tmp_path)
    assert upgrades.serving(cluster) == {NEW}


def test_the_upgrade_ends_in_an_ordinary_cluster(cluster, tmp_path):
    old = cluster.on(cluster.primary(), *AS_POSTGRES, "psql", "-XAt", *BESIDE, "-c",
                     "SELECT system_identifier FROM pg_control_system()")
    until(cluster, "ending the upgrade on " + cluster.others(cluster.primary())[0], "finish")
    upgrade(cluster, "back", "--yes", code=REFUSED)
    assert f"pgmahout_postgresql_version: {NEW}" in upgrade(cluster, "finish", "--yes").said
    assert wait_for(lambda: cluster.on(cluster.primary(), "find", "/srv/shared/backups", "-path", f"*/former/{old}-*"), HANGS)
    cluster.psql(cluster.primary(), ODD, "ALTER TABLE secrets ADD more int")
    upgrades.is_ordinary(cluster, old, tmp_path)
