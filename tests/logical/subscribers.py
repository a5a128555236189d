"""Clients of logical slots, on the controller. They reach the primary by port 5000."""
import shutil
import tempfile
from contextlib import contextmanager
from pathlib import Path

from failoverlib.cluster import HANGS, LEDGER_PASSWORD, run, wait_for
from lablib.systems import SYSTEM
from ledgerlib.client import TABLE

PROGRAMS = Path("/usr/lib/postgresql/15/bin")


def must(*words):
    done = run(*words)
    assert done.returncode == 0, done.stdout
    return done.stdout.strip()


def publisher(cluster):
    return (f"host={cluster.vip} port=5000 dbname=ledger user=reader password={LEDGER_PASSWORD} sslmode=require "
            "connect_timeout=2 tcp_user_timeout=3000")


def publish(cluster):
    cluster.psql(cluster.primary(), "ledger", f"""
        drop publication if exists everything; drop role if exists reader;
        create role reader login replication password '{LEDGER_PASSWORD}';
        truncate ledger; create publication everything for table ledger""")


def make_slot(cluster, name, failover):
    more = ", failover => true" if failover and SYSTEM.postgresql >= 17 else ""
    cluster.psql(cluster.primary(), "ledger", f"select pg_create_logical_replication_slot('{name}', 'pgoutput'{more})")


def drop_slot(cluster, name):
    def is_gone(host):
        cluster.try_on(host, "runuser", "-u", "postgres", "--", "psql", "-c", f"select pg_drop_replication_slot('{name}')")
        return not cluster.sql(host, f"select 1 from pg_replication_slots where slot_name = '{name}'")

    primary = cluster.primary()
    assert all(wait_for(lambda: is_gone(host), HANGS) for host in (primary, *cluster.others(primary, cluster.witness)))


class Subscriber:
    """A PostgreSQL with a database for each subscription."""

    def __init__(self, cluster, folder):
        self.cluster, self.folder = cluster, folder

    def sql(self, database, statement):
        return must("psql", "-XAtq", "-h", self.folder, "-U", "postgres", "-d", database, "-c", statement)

    def subscribe(self, name, failover=True):
        make_slot(self.cluster, name, failover)
        self.sql("postgres", f"create database {name}")
        self.sql(name, TABLE)
        self.sql(name, f"""create subscription {name} connection '{publisher(self.cluster)}' publication everything
            with (create_slot = false, copy_data = false)""")

    def unsubscribe(self, name):
        self.sql(name, f"alter subscription {name} disable")
        drop_slot(self.cluster, name)


@contextmanager
def subscriber(cluster):
    with tempfile.TemporaryDirectory() as scratch:
        shutil.chown(scratch, "postgres")
        as_postgres = ("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "env", "-C", scratch, f"HOME={scratch}")
        must(*as_postgres, PROGRAMS / "initdb", "-N", "data")
        control = (*as_postgres, PROGRAMS / "pg_ctl", "-D", "data")
        options = f"-k {scratch} -h '' -c fsync=off -c wal_retrieve_retry_interval=1s"
        must(*cluster.argv("run", "--", *control, "-l", "log", "-o", options, "start"))
        try:
            yield Subscriber(cluster, scratch)
        finally:
            must(*control, "-m", "immediate", "stop")
            print(*Path(scratch, "log").read_text().splitlines()[-10:], sep="\n")
