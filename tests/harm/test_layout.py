"""A node keeps its WAL and its tablespaces where they are."""

import re

import pytest
from failoverlib import kinds
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.operations import pgmahout
from harmless import answers, data_of, flat, has_failed_over, roles, status_says
from steps import changed, is_healthy

pytestmark = pytest.mark.cluster(kinds.INITIAL)


def places(cluster, host):
    """Without our folder for the time in which old and new data exist side by side."""
    data = data_of(cluster, host)
    links = cluster.on(host, "sh", "-c", f"readlink -f {data}/pg_wal {data}/pg_tblspc/*").split()
    return [link.partition("/pgmahout-")[0] for link in links]


def test_links_made_by_hand_survive_a_copy_a_rewind_and_a_restore(cluster):
    primary, *standbys = roles(cluster)
    cluster.everywhere(lambda host: cluster.on(host, "install", "-d", "-o", "postgres", "-m", "0700", "/srv/ts", "/srv/own"))
    cluster.sql(primary, "CREATE TABLESPACE ts LOCATION '/srv/ts'")
    cluster.sql(primary, "CREATE TABLE placed TABLESPACE ts AS SELECT 7 AS id")
    cluster.sql(primary, "CHECKPOINT")  # or a standby's next start would make the link anew
    for host in standbys:
        assert wait_for(lambda: cluster.try_on(host, *AS_POSTGRES, "psql", "-Atc", "TABLE placed"), HANGS)
        cluster.sql(host, "CHECKPOINT")
        changed(cluster, "fence", host)
        cluster.on(host, *AS_POSTGRES, "sh", "-ec", f"cd {data_of(cluster, host)}; mv pg_wal /srv/own/wal; ln -s /srv/own/wal pg_wal;"
                   "mkdir -m 0700 /srv/own/ts; mv /srv/ts/* /srv/own/ts; ln -sfn /srv/own/ts pg_tblspc/*")
        changed(cluster, "unfence", host)
        is_healthy(cluster)
    before = cluster.everywhere(lambda host: places(cluster, host))
    assert places(cluster, standbys[0]) == ["/srv/own/wal", "/srv/own/ts"]

    def is_as_before():
        is_healthy(cluster)
        assert cluster.everywhere(lambda host: places(cluster, host)) == before
        assert cluster.everywhere(lambda host: cluster.sql(host, "TABLE placed")) == ["7"] * 3

    def is_copied(host, *options):
        """A standby that streams would be left alone."""
        cluster.on(host, "systemctl", "stop", cluster.unit, seconds=120)
        assert "replacing the existing data" in changed(cluster, "clone", host, "--replace", *options).said

    is_copied(standbys[0])
    is_as_before()
    assert pgmahout(cluster, "backup", "--full").code == 0
    is_copied(standbys[1], "--from-backups")
    is_as_before()
    changed(cluster, "switchover", "--to", standbys[0])
    is_healthy(cluster)
    cluster.forget_changes()
    cluster.lab("kill", standbys[0])
    has_failed_over(cluster, standbys[0])
    cluster.lab("boot", standbys[0])
    is_as_before()
    assert "keeps its old data" not in flat(pgmahout(cluster, "status"))
    cluster.on(standbys[0], "sh", "-c", f"rm -rf {data_of(cluster, standbys[0])}/* || :")
    assert wait_for(lambda: answers(cluster, standbys[0], "SELECT 1") and places(cluster, standbys[0]), HANGS)
    is_as_before()
    # The remains have no control file, so they were kept. status names them on all three disks.
    named = status_says(cluster, "the WAL files directly in /srv/own/wal")
    kept = re.findall(r"\S+pgmahout-kept-\S+Z|/srv/own/ts/\S*PG_\w+", flat(named))
    assert len(kept) == 2, named.said
    cluster.on(standbys[0], "sh", "-c", 'rm -r "$@" /srv/own/wal/0* /srv/own/wal/archive_status /srv/own/wal/summaries', "sh", *kept)
    assert pgmahout(cluster, "backup", "mark", "placed").code == 0
    cluster.sql(cluster.primary(), "DROP TABLE placed")
    changed(cluster, "restore", "--to-name", "placed", "--on", standbys[0])
    is_as_before()
    assert "keeps its old data" not in flat(pgmahout(cluster, "status"))
