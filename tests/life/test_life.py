"""One cluster with Pgpool-II, from the last release to its restore on new hosts, with data and under the ledger."""

import re

import accounts
import aged
import third_host
import upgrades
from aged import AgedCluster, becomes_todays
from backuplib.places import Place
from failoverlib import kinds, release, scenarios, stacks, watch
from failoverlib.cluster import HANGS, ROOT, wait_for
from failoverlib.operations import pgmahout
from harness import stories
from steps import changed, played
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


def is_made_by_the_last_release(cluster):
    """With its own init, playbooks and package."""
    source = release.built(list(release.RELEASES.values())[-1])
    cluster.is_described_by(release.command(source))
    cluster.append(OWN, SETTINGS)
    aged.is_put_to_use(source, cluster)


def fails_over_halfway_through_its_upgrade(cluster, directory):
    """First one standby has today's programs, and then both, beside the release's files."""
    package, = (ROOT / "build/release").glob("pgmahout-node_*.deb")
    for fault in (scenarios.kill_postmaster, lambda trial: scenarios.power_loss(trial, trial.primary)):
        former, versions = cluster.primary(), cluster.everywhere(lambda host: cluster.on(host, "pgmahout", "--version"))
        host = next(host for host, version in zip(cluster.names, versions) if host != former and version != release.VERSION)
        cluster.put(host, "/root/today.deb", package.read_bytes())
        cluster.on(host, "sh", "-c", "dpkg -i /root/today.deb && systemctl restart pgmahout-guard pgmahout-heal", seconds=HANGS)
        assert "different versions of pgmahout" in pgmahout(cluster, "status").said
        assert "run site.yml" in pgmahout(cluster, "history").said
        cluster.forget_changes()
        played(cluster, fault, directory)
        assert cluster.primary() != former
    changed(cluster, "switchover")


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


def fails_over_with_its_witness(cluster, directory):
    for scenario in (third_host.standby_replays_the_witness, third_host.a_wiped_witness_vouches_for_nothing,
                     third_host.the_servers_are_cut_apart):
        cluster.forget_changes()
        played(cluster, scenario, directory, ROUTES)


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


RELEASED = kinds.Kind(AgedCluster, is_made_by_the_last_release, "released", ("tests/life", "tests/logical/application.py"))


@stories(life=(RELEASED, (fails_over_halfway_through_its_upgrade, becomes_todays, gets_a_new_major_version, gives_a_node_up_for_a_witness,
                          fails_over_with_its_witness, is_restored_on_new_hosts)))
def test_life(cluster, step, tmp_path):
    accounts.take(step, cluster, tmp_path)
