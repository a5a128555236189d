"""WAL and data in bulk."""

from contextlib import contextmanager

from failoverlib.throttles import in_background


def write_wal(cluster, primary, megabytes):
    cluster.sql(primary, f"SELECT count(pg_logical_emit_message(true, 'filler', repeat('x', 1 << 20))) FROM generate_series(1, {megabytes})")


def steady_writes(cluster, primary, megabytes_a_second):
    return in_background(lambda: write_wal(cluster, primary, megabytes_a_second), 0.9)


def finish_files(cluster, primary, count):
    cluster.sql(primary, f"SELECT count((pg_logical_emit_message(true, 'filler', ''), pg_switch_wal())) FROM generate_series(1, {count})")


@contextmanager
def table_of(cluster, megabytes, kind=""):
    """Of one row a page, which takes little WAL."""
    cluster.sql(cluster.primary(), f"CREATE {kind} TABLE bulk (filler char(900)) WITH (fillfactor = 10, autovacuum_enabled = off);"
                                   f"INSERT INTO bulk SELECT '' FROM generate_series(1, {megabytes * 128})")
    yield
    cluster.sql(cluster.primary(), "DROP TABLE bulk")


@contextmanager
def set_on(cluster, host, **parameters):
    """A copy takes its source's settings along, so they are reset everywhere."""
    for name, value in parameters.items():
        cluster.sql(host, f"ALTER SYSTEM SET {name} = '{value}'")
    cluster.sql(host, "SELECT pg_reload_conf()")
    yield
    for each in cluster.servers:
        for name in parameters:
            cluster.sql(each, f"ALTER SYSTEM RESET {name}")
        cluster.sql(each, "SELECT pg_reload_conf()")
