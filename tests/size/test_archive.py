"""Backups beside a store that is slow, or holds much WAL."""

import os
import shutil
from contextlib import contextmanager

import pytest
from backuplib.places import Place
from failoverlib import kinds
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.operations import pgmahout
from failoverlib.throttles import slow_store
from load import finish_files

pytestmark = pytest.mark.cluster(kinds.INITIAL)
ASIDE = "/var/lib/postgresql/aside"


def findings(cluster):
    return {each["id"]: each["what"] for each in pgmahout(cluster, "status", "--json").document()["findings"]}


def succeeds(cluster, *words):
    ended = pgmahout(cluster, *words, seconds=900)
    assert ended.code == 0, ended.said
    return ended


def has_no_hole(cluster):
    return not succeeds(cluster, "backup", "list", "--json").document()["holes"]


def restored_row(cluster):
    host = cluster.others(cluster.primary())[0]
    succeeds(cluster, "restore", "--latest", "--aside", ASIDE, "--on", host, "--yes")
    row = cluster.on(host, *AS_POSTGRES, "psql", "-XAtq", "-h", ASIDE, "-c", "SELECT max(id) FROM last_row")
    cluster.on(host, "sh", "-ec", f"pid=$(head -1 {ASIDE}/data/postmaster.pid); kill -QUIT $pid; tail --pid=$pid -f /dev/null; rm -rf {ASIDE}")
    return row


def test_wal_goes_to_a_slow_store_and_back_several_files_at_a_time(cluster):
    primary = cluster.primary()
    with slow_store(cluster, 2) as requests:
        finish_files(cluster, primary, 40)
        cluster.sql(primary, "CREATE TABLE last_row AS SELECT 7 AS id")
        assert has_no_hole(cluster)
        assert wait_for(lambda: requests.count >= 40, HANGS)
        assert requests.most_at_once >= 4
        assert wait_for(lambda: requests.open == 0, HANGS)
        requests.most_at_once = 0
        assert restored_row(cluster) == "7"
        assert requests.most_at_once >= 4
    cluster.sql(primary, "DROP TABLE last_row")
    cluster.hurt = False


def test_a_queue_that_grows_is_named_and_a_backup_waits_for_it(cluster):
    with slow_store(cluster, 16):
        finish_files(cluster, cluster.primary(), 40)
        assert wait_for(lambda: "too slowly" in findings(cluster).get("backup.wal_waits", ""), 90, 3)
        assert "deletes the oldest" not in findings(cluster).get("backup.wal_waits", "")
        finish_files(cluster, cluster.primary(), 24)
        assert succeeds(cluster, "backup").seconds > 60
    assert has_no_hole(cluster)
    assert wait_for(lambda: "backup.wal_waits" not in findings(cluster), HANGS, 3)
    cluster.hurt = False


@contextmanager
def many_folders(cluster):
    place = Place(cluster)
    archive = (place.root / place.files("*/0000000?00000000/*")[0]).parents[1]
    folders = [archive / f"00000000{number:08X}" for number in range(20)]
    for folder in folders:
        folder.mkdir()
        os.chown(folder, archive.stat().st_uid, archive.stat().st_gid)
    yield archive
    for folder in folders:
        shutil.rmtree(folder, ignore_errors=True)  # pgBackRest may have expired it


def test_an_archive_of_many_folders_serves_restores_and_backups(cluster):
    with many_folders(cluster):
        cluster.sql(cluster.primary(), "CREATE TABLE last_row AS SELECT 8 AS id")
        assert restored_row(cluster) == "8"
        assert has_no_hole(cluster)
        succeeds(cluster, "backup")
    cluster.sql(cluster.primary(), "DROP TABLE last_row")
    cluster.hurt = False


def test_the_test_restore_finds_a_hole_in_an_old_folder(cluster):
    def is_named():
        return "backup.hole" in findings(cluster)

    primary = cluster.primary()
    finish_files(cluster, primary, 3)
    lost = cluster.sql(primary, "SELECT pg_walfile_name(pg_current_wal_lsn() - 20000000)")
    while cluster.sql(primary, "SELECT pg_current_wal_lsn() < '1/4000000'") == "t":
        finish_files(cluster, primary, 8)
    succeeds(cluster, "backup")
    with many_folders(cluster) as archive:
        (file,) = archive.glob(f"*/{lost}-*")
        file.unlink()
        succeeds(cluster, "backup")
        assert not is_named()
        succeeds(cluster, "backup", "prove")
        assert is_named()
        succeeds(cluster, "backup")
        assert is_named()
