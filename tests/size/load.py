"""WAL and data in bulk."""

from contextlib import contextmanager



def write_wal(cluster, primary, megabytes):
    cluster.sql(primary, f"SELECT count(pg_logical_emit_message(true, 'filler', repeat('x', 1 << 20))) FROM generate_series(1, {megabytes})")


@contextmanager
def table_of(cluster, megabytes, kind=""):
    """Of one row a page, which takes little WAL."""
    cluster.sql(cluster.primary(), f"CREATE {kind} TABLE bulk (filler char(900)) WITH (fillfactor = 10, autovacuum_enabled = off);"
                                   f"INSERT INTO bulk SELECT '' FROM generate_series(1, {megabytes * 128})")
    yield
    cluster.sql(cluster.primary(), "DROP TABLE bulk")
