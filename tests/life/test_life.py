"""One cluster from 0.2.0 to its restore on new hosts, with data and under the ledger.

Each part leaves the cluster in the lab's cache. A part that does not find it there first plays those before it.
"""

import re
import shutil
import time

import accounts
import aged
import application
import pytest
import upgrades
from backuplib.places import Place, must
from failoverlib import release, scenarios, site, stacks, watch
from failoverlib.cluster import HANGS, LAB, Cluster, run, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import pgmahout
from steps import KEEPS, ask, changed, is_healthy, keep_authority, played
from upgrades import ROUTES, upgrade

OLD, NEW = "13", "15"
THIRD = "postgres3"
OWN = "group_vars/postgres/zz_own.yml"
SETTINGS = f"""pgmahout_repository: none
pgmahout_postgresql_version: {OLD}
pgmahout_pgpool_version: "4.3"
pgmahout_packages: [postgresql-{OLD}-ip4r]
pgmahout_backup_target: /srv/shared/backups
"""


def made_by_the_release(directory):
    """With its own init, playbooks and package."""
    with release.checkout(release.RELEASES["0.2.0"]) as source:
        release.build(source)
        shutil.rmtree(aged.INVENTORY, ignore_errors=True)
        aged.INVENTORY.parent.mkdir(exist_ok=True)
        released = source / "build/release/tools/pgmahout"
        must(released, "init", aged.INVENTORY, "--vip", Cluster.vip, "--ssh-user", "debian",
             "--nodes", "postgres1=10.0.0.181,postgres2=10.0.0.182,postgres3=10.0.0.183")
        cluster = aged.AgedCluster()
        cluster.append(OWN, SETTINGS)
        release.deploy(source, cluster, before_site=lambda: Place(cluster).make())
        watch.make_tables(cluster)
        application.install(cluster)
        # The timer may be making the first one.
        assert wait_for(lambda: run(*cluster.argv("run", "--", released, "backup", "--full", "-i", cluster.inventory)).returncode == 0,
                        HANGS, 3)
    played(cluster, lambda trial: trial.fault("clients write", lambda: time.sleep(5)), directory)
    accounts.write_down(cluster)
    return cluster


def becomes_todays(cluster, directory):
    def upgraded(trial):
        trial.fault("today's site.yml", lambda: play_site(cluster))
    played(cluster, upgraded, directory)


def gains_pgbouncer(cluster, directory):
    def pooled(trial):
        cluster.append(OWN, "pgmahout_pgbouncer: true\n")
        trial.fault("site.yml with PgBouncer", lambda: play_site(cluster))
    played(cluster, pooled, directory)
    keep_authority(cluster)
    # Its role and database are older than PgBouncer, and closed to PUBLIC.
    assert ask(cluster, f"host={cluster.vip} port=6432 user=zabbix sslmode=verify-full sslrootcert=ca.crt", "SELECT current_user",
               "Of-the-lab-1") == "zabbix"


def loses_its_primary(cluster, directory):
    former = cluster.primary()
    played(cluster, lambda trial: scenarios.power_loss(trial, former), directory, ROUTES)
    assert cluster.primary() != former


def gets_a_new_major_version(cluster, directory):
    def upgraded(trial):
        trial.fault("upgrade", lambda: upgrade(cluster, "--to", NEW, "--yes"))
        upgrade(cluster, "finish", "--yes")
    played(cluster, upgraded, directory, ROUTES)
    cluster.replace(OWN, OLD, NEW)
    assert upgrades.serving(cluster) == {NEW}


def gives_a_node_up_for_a_witness(cluster, directory):
    named = ("-e", f"node={THIRD}", "-e", f"confirm={THIRD}")

    def exchanged(trial):
        whole = (cluster.inventory / "hosts.yml").read_text(encoding="utf-8")
        entry = re.search(rf"    {THIRD}:\n(      .*\n)+", whole)[0]
        trial.fault("retire_node.yml", lambda: stacks.playbook(cluster, "playbooks/retire_node.yml", *named))
        cluster.replace("hosts.yml", entry, "")
        stacks.playbook(cluster, "playbooks/remove_node.yml", *named)
        cluster.lab("renew", THIRD)
        cluster.lab("pin")
        cluster.append("hosts.yml", entry + "      pgmahout_witness: true\n")
        cluster.witness = THIRD
        trial.standbys.remove(THIRD)
        trial.watch.probe(THIRD)
        stacks.playbook(cluster, "playbooks/add_node.yml", *named[:2])

    if cluster.primary() == THIRD:
        changed(cluster, "switchover")
    played(cluster, exchanged, directory, ROUTES)


def is_restored_on_new_hosts(cluster, directory):
    """The hosts die once the last commit is archived, which takes a minute at most. Nothing may be missing then."""
    identifier = upgrades.identifier(cluster)
    last = cluster.sql(cluster.primary(), "SELECT pg_walfile_name(pg_current_wal_lsn())")
    assert wait_for(lambda: any(Place(cluster).root.rglob(f"archive/*{identifier}*/**/{last}-*")), HANGS, 1)
    cluster.lab("kill", *cluster.names)
    cluster.lab("renew", *cluster.names)
    cluster.lab("pin")
    ended = pgmahout(cluster, "bootstrap", "--from-backups", "--yes", seconds=1800)
    print(ended.said, flush=True)
    assert ended.code == 0
    watch.refresh(cluster)


PARTS = {1: (becomes_todays, gains_pgbouncer),
         2: (loses_its_primary, gets_a_new_major_version),
         3: (gives_a_node_up_for_a_witness, is_restored_on_new_hosts, loses_its_primary)}


def take(step, cluster, directory):
    step(cluster, directory)
    is_healthy(cluster)
    accounts.hold(cluster)
    site.verified(cluster)
    accounts.write_down(cluster)
    print(f"ok    {step.__name__}", flush=True)


def play(part, directory):
    if part > 1 and not aged.left_by(part - 1).exists():
        play(part - 1, directory)
    run(LAB, "down", "--name", aged.NAME)
    cluster = aged.take_over(part - 1) if part > 1 else made_by_the_release(directory)
    for step in PARTS[part]:
        take(step, cluster, directory)
    site.second_run_changes_nothing(cluster)
    if part < len(PARTS):
        aged.keep(cluster, part)


@pytest.mark.parametrize("part", PARTS, ids=lambda part: f"{part}/{len(PARTS)}")
def test_life(part, tmp_path):
    try:
        play(part, tmp_path)
    finally:
        if not KEEPS:
            run(LAB, "down", "--name", aged.NAME)
