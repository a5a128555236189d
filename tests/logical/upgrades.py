"""What the tests of both ways to a new major version share."""
import os
import signal
import subprocess

import application
from failoverlib import kinds, scenarios, site
from failoverlib.cluster import HANGS, ROOT, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import PGMAHOUT, invalid, pgmahout
from lablib.systems import SYSTEM
from steps import changed, is_healthy, played

OLD, NEW = ("17", "18") if SYSTEM.postgresql == 17 else ("15", "17")
FAILED = 5
SETTINGS = """pgmahout_postgresql_version: {0}
pgmahout_packages: [postgresql-{0}-ip4r]
pgmahout_logical_slots: true
pgmahout_postgresql_settings: {{max_prepared_transactions: 4}}
pgmahout_second_backup_target: /srv/shared/second
pgmahout_postgresql_wal_directory: /srv/fast/wal
"""
SECOND = "/srv/shared/second"
IDENTITIES = """ALTER TABLE pgbench_history REPLICA IDENTITY FULL;
\\connect ledger
ALTER TABLE ledger REPLICA IDENTITY FULL"""
ROUTES = ("haproxy", "pooler")


def has_its_wal_apart(cluster):
    return all(cluster.on(host, "readlink", cluster.sql(host, "SHOW data_directory") + "/pg_wal").startswith("/srv/fast/wal")
               for host in cluster.servers)


def with_the_application(cluster):
    """One setting moves the WAL to a disk of its own."""
    cluster.on(cluster.names[0], "install", "-d", "-m", "1777", SECOND)
    cluster.configure(SETTINGS.format(OLD))
    play_site(cluster, "-e", "pgmahout_restart_primary=true")
    if not has_its_wal_apart(cluster):
        changed(cluster, "restart")
    assert has_its_wal_apart(cluster)
    application.install(cluster)
    for option in ((), ("--second",)):
        assert wait_for(lambda: pgmahout(cluster, "backup", "--full", *option).code == 0, HANGS, 3)


OLD_CLUSTER = kinds.after(kinds.INITIAL, with_the_application, "upgradable", "tests/logical/application.py", "tests/logical/upgrades.py")


def upgrade(cluster, *words, code=0):
    ended = pgmahout(cluster, "upgrade", *words, seconds=1200)
    print(f"$ pgmahout upgrade {' '.join(words)}\n{ended.said}      {ended.seconds:.0f} s", flush=True)
    assert ended.code == code
    assert "--json" not in words or not invalid(ended, "change.json")
    return ended


def words_of(ended):
    return " ".join(ended.said.split())


def obstacles(cluster, *options):
    """The evidence by id, and the notes."""
    document = pgmahout(cluster, "upgrade", "check", "--to", NEW, "--json", *options, seconds=600).document()
    print(document.get("notes"), failed := {each["id"].removeprefix("upgrade."): each["evidence"]
                                            for each in document["preconditions"] if not each["holds"]})
    return failed, "\n".join(document.get("notes", []))


def until(cluster, line, *words, then=lambda: None):
    """Runs the command until it prints that, then kills it and its children."""
    argv = cluster.argv("run", "--", PGMAHOUT, "upgrade", *words, "--yes", "-i", cluster.inventory)
    with subprocess.Popen(argv, cwd=ROOT, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE, start_new_session=True) as running:
        for said in running.stderr:
            print(said, end="", flush=True)
            if line in said:
                then()
                return os.killpg(running.pid, signal.SIGKILL)
        checks = running.stdout.read()
    raise AssertionError(f"it ended with {running.returncode} before {line}:\n{checks}")


def serving(cluster):
    return set(cluster.everywhere(lambda host: cluster.sql(host, "SHOW server_version_num")[:2], cluster.servers))


def findings(cluster):
    return {finding["id"]: finding for finding in pgmahout(cluster, "status", "--json").document()["findings"]}


def identifier(cluster):
    return cluster.sql(cluster.primary(), "SELECT system_identifier FROM pg_control_system()")


def leaves_nothing_of(cluster, version):
    find = (f"find /etc /var/lib/pgmahout $(ls -d /data1/pgsql 2>/dev/null) -name 'pgmahout-upgrade*' -o -path '*/pgmahout/upgrade'"
            f" -o -name upgrade.json -o -name 'postgresql@{version}*' -o -path /etc/postgresql/{version}"
            f" -o -path '/data1/pgsql/{version}/*' ! -name archive")
    left = cluster.everywhere(lambda host: cluster.on(host, "sh", "-c", find))
    assert not any(left), left
    for database in ("postgres", *application.DATABASES):
        assert cluster.psql(cluster.primary(), database, """SELECT count(*) FROM (SELECT FROM pg_event_trigger WHERE evtname <> 'audit' UNION ALL
            SELECT FROM pg_publication UNION ALL SELECT FROM pg_subscription UNION ALL SELECT FROM pg_namespace WHERE nspname ~
            'upgrade' UNION ALL SELECT FROM pg_replication_slots WHERE slot_name ~ 'upgrade') AS remains""") == "0"


def finish(cluster):
    """A view keeps one extension from its update."""
    said = words_of(upgrade(cluster, "finish", "--yes"))
    assert f"pgmahout_postgresql_version: {NEW}" in said and "ALTER EXTENSION pg_stat_statements UPDATE fails" in said


def is_ordinary(cluster, old_identifier, directory):
    """After finish, with the lines of the inventory that it has named."""
    leaves_nothing_of(cluster, OLD)
    assert has_its_wal_apart(cluster)
    cluster.configure(SETTINGS.format(NEW))
    site.second_run_changes_nothing(cluster)
    assert cluster.psql(cluster.primary(), application.ODD, "SELECT name FROM pg_available_extensions"
                        " WHERE installed_version <> default_version") == "pg_stat_statements"
    for lost in ((), ("--of", old_identifier)):
        dump = pgmahout(cluster, "restore", "--latest", *lost, "--database", "bench", "--table", "pgbench_tellers",
                        "--out", "-", seconds=600)
        assert dump.code == 0 and f"database version {OLD if lost else NEW}." in dump.said, dump.said[-2000:]
    before = application.contents(cluster)
    played(cluster, lambda trial: scenarios.power_loss(trial, trial.primary), directory)
    is_healthy(cluster)
    assert serving(cluster) == {NEW}
    assert application.tables(application.contents(cluster)) == application.tables(before)
