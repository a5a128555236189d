"""PostGIS and pg_cron are named in the inventory, and their packages are not. The tests are one story."""
import json
import time

import pytest
from backuplib import copying
from backuplib.places import Place
from backuplib.story import Story
from failoverlib import kinds, lab, site
from failoverlib.cluster import HANGS, wait_for
from failoverlib.initial import InitialCluster
from upgrades import NEW, serving, upgrade

SETTINGS = kinds.BACKUPS + """pgmahout_monitoring: "off"
pgmahout_extensions: [{name: postgis, database: ledger}, {name: pg_cron, database: ledger}]
"""
CONTENTS = """CREATE TABLE places AS SELECT 'POINT(129 35.2)'::geography AS at;
CREATE TABLE ticks (at timestamptz DEFAULT now());
SELECT cron.schedule('tick', '* * * * *', 'INSERT INTO ticks DEFAULT VALUES')"""
DISTANCE = "SELECT (ST_Distance(at, 'POINT(127 37.6)') / 1000)::int FROM places"


def with_spare_hosts():
    cluster = InitialCluster(settings=SETTINGS)
    hosts = {node.name: {"ansible_host": node.address} for node in copying.NODES}
    (cluster.inventory / "spare.yml").write_text(json.dumps({"spare": {"hosts": hosts}}), "utf-8")
    return cluster


pytestmark = pytest.mark.cluster(kinds.Kind(with_spare_hosts))


def in_ledger(cluster, statement):
    return cluster.psql(cluster.primary(), "ledger", statement)


def ticks(cluster):
    return int(in_ledger(cluster, "SELECT count(*) FROM ticks"))


def test_a_new_cluster_has_them(cluster):
    kinds.deploy_with_backups(cluster)
    in_ledger(cluster, CONTENTS)


def test_they_go_through_a_major_upgrade(cluster):
    upgrade(cluster, "--to", NEW, "--yes")
    upgrade(cluster, "finish", "--yes")
    assert serving(cluster) == {NEW} and in_ledger(cluster, DISTANCE) == "321"
    before = ticks(cluster)
    in_ledger(cluster, "SELECT cron.alter_job(jobid, '1 second') FROM cron.job")
    assert wait_for(lambda: ticks(cluster) > before, HANGS)
    cluster.write("zzz_version", f"pgmahout_postgresql_version: {NEW}\n")
    site.second_run_changes_nothing(cluster)


def test_a_copy_runs_no_jobs(cluster):
    story = Story(cluster, Place(cluster))
    staging = copying.staging_of(story)
    lab.play_site(staging.cluster)
    story.command("backup")
    copying.copy(story, staging)
    before, original = ticks(staging.cluster), ticks(cluster)
    time.sleep(5)
    assert ticks(staging.cluster) == before and ticks(cluster) > original
    in_ledger(staging.cluster, "SELECT cron.alter_job(jobid, active => true) FROM cron.job")
    assert wait_for(lambda: ticks(staging.cluster) > before, HANGS)
