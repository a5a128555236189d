"""One cluster with Patroni, through a new machine and newer packages to the other stack, under the ledger."""

from failoverlib import etcd_stops, kinds, stacks
from failoverlib.newer_packages import CLIENT, MANAGER, SERVER, Releases
from failoverlib.operations import pgmahout
from harness import stories
from steps import played
from upgrades import ROUTES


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


def becomes_a_cluster_with_pgpool(cluster, directory):
    cluster.other_port = 5000
    played(cluster, stacks.converted, directory)


@stories(patroni=(kinds.INITIAL, (keeps_its_primary_while_etcd_restarts, gets_a_new_machine, gets_newer_packages,
                                  becomes_a_cluster_with_pgpool)))
def test_life(cluster, step, tmp_path):
    step(cluster, tmp_path)
