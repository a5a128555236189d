"""One cluster with Patroni, through newer packages and a new machine to a new major version, with data and under the ledger."""

import accounts
import application
import upgrades
from failoverlib import etcd_stops, site, stacks
from failoverlib.newer_packages import CLIENT, MANAGER, SERVER, Releases
from failoverlib.operations import pgmahout
from harness import stories
from steps import played
from upgrades import NEW, ROUTES, upgrade


def is_in_use(cluster, directory):
    application.feed(cluster, cluster.primary(), "bench", upgrades.IDENTITIES)
    played(cluster, lambda trial: trial.fault("the application works", lambda: application.work(cluster)), directory)
    accounts.write_down(cluster)


def keeps_its_primary_while_etcd_restarts(cluster, directory):
    """An update restarts each member once, which seldom shows a fault."""
    def timeline():
        return cluster.sql(cluster.primary(), "SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)")

    before = timeline()
    etcd_stops.the_leader_hands_over(cluster)
    etcd_stops.no_renewal_is_refused(cluster, cluster.leader())
    assert timeline() == before


def gets_newer_packages(cluster, directory):
    def update():
        ended = pgmahout(cluster, "update", "--yes", seconds=1200)
        assert ended.code == 0, ended.said

    releases = Releases(cluster, directory)
    releases.open_source()
    releases.publish((SERVER, CLIENT, *MANAGER), "newer")
    played(cluster, lambda trial: trial.fault("update", update), directory, ROUTES)
    assert all("+newer" in cluster.on(host, "dpkg-query", "-W", "patroni") for host in cluster.names)


def gets_a_new_machine(cluster, directory):
    played(cluster, stacks.machine_replaced, directory, ROUTES)


def gets_a_new_major_version_online(cluster, directory):
    def upgraded(trial):
        trial.fault("upgrade", lambda: upgrade(cluster, "--to", NEW, "--online", "--yes"))
        upgrade(cluster, "finish", "--yes")

    played(cluster, upgraded, directory, ROUTES)
    cluster.configure(upgrades.SETTINGS.format(NEW))
    assert upgrades.serving(cluster) == {NEW}
    site.second_run_changes_nothing(cluster)


@stories(patroni=(upgrades.OLD_CLUSTER, (is_in_use, keeps_its_primary_while_etcd_restarts, gets_a_new_machine, gets_newer_packages,
                                         gets_a_new_major_version_online)))
def test_life(cluster, step, tmp_path):
    accounts.take(step, cluster, tmp_path)
