"""Text never sorts wrongly in silence, and a node says what its data need and it lacks."""

import pytest
from failoverlib import kinds
from failoverlib.operations import REFUSED, pgmahout
from harmless import flat, roles, status_forgets, status_says
from steps import changed, is_healthy

pytestmark = pytest.mark.cluster(kinds.INITIAL)


def make_locale(cluster, host, name):
    """A running server does not read glibc's archive again."""
    cluster.on(host, "localedef", "--no-archive", "-i", name, "-f", "UTF-8", f"{name}.UTF-8")


def test_data_from_a_library_without_versions_are_checked(cluster):
    """musl calls it en_US, and sorts by bytes."""
    primary, *_ = roles(cluster)
    cluster.everywhere(lambda host: make_locale(cluster, host, "en_US"))
    cluster.sql(primary, "CREATE DATABASE alpine TEMPLATE template0 LOCALE_PROVIDER libc LOCALE 'C'")
    cluster.psql(primary, "alpine", "CREATE EXTENSION amcheck; CREATE TABLE t (x text PRIMARY KEY);"
                                    "INSERT INTO t SELECT chr(65 + n % 2 * 32 + n % 26) || n FROM generate_series(1, 9999) n")
    cluster.sql(primary, "UPDATE pg_database SET datcollate = 'en_US.UTF-8' WHERE datname = 'alpine'")
    status_says(cluster, "was of an unknown version")
    assert "t_pkey" in changed(cluster, "reindex").said
    cluster.psql(primary, "alpine", "SELECT bt_index_check('t_pkey')")
    status_forgets(cluster, "of an unknown version")
    cluster.sql(primary, "DROP DATABASE alpine WITH (FORCE)")


def test_a_standby_that_lacks_a_library_or_a_locale_is_no_target(cluster):
    primary, lacking, other = roles(cluster)
    library = cluster.sql(primary, "SELECT setting FROM pg_config WHERE name = 'PKGLIBDIR'") + "/citext.so"
    cluster.on(lacking, "mv", library, f"{library}.away")
    for host in (primary, other):
        make_locale(cluster, host, "de_DE")
    cluster.sql(primary, "CREATE EXTENSION citext")
    cluster.sql(primary, "CREATE DATABASE de TEMPLATE template0 LOCALE_PROVIDER libc LOCALE 'de_DE.UTF-8'")
    said = flat(status_says(cluster, "the locale de_DE.UTF-8 of the database de"))
    assert f"{lacking}: it lacks the library citext" in said and f"{other}: it lacks" not in said
    ended = pgmahout(cluster, "switchover", "--to", lacking, "--yes")
    assert ended.code == REFUSED and "citext" in ended.said, ended.said
    cluster.on(lacking, "mv", f"{library}.away", library)
    cluster.sql(primary, "DROP DATABASE de WITH (FORCE)")
    status_forgets(cluster, "it lacks")
    is_healthy(cluster)
