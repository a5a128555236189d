"""Two clusters in one lab, each in a network of its own, and the ledger across both."""

import json
import subprocess
import time
from contextlib import contextmanager

from failoverlib import health, kinds, watch
from failoverlib.cluster import HANGS, INVENTORY, NAME, STACK, Cluster, Node, wait_for
from failoverlib.initial import InitialCluster
from failoverlib.operations import PGMAHOUT, pgmahout
from lablib.systems import SYSTEM
from ledgerlib import audit, writers

NETWORKS = "10.0.0.0/24,10.0.1.0/24"
# Two processors cannot carry six Prometheus.
SETTINGS = f'pgmahout_monitoring: "off"\npgmahout_client_networks: {NETWORKS}\n'
HALF_OF_THE_ROUND_TRIP = "25"


def nodes_of(name, network):
    return tuple(Node(f"{name}{number + 1}", f"10.0.{network}.{181 + number}", number) for number in range(3))


NORTH, SOUTH = nodes_of("north", 0), nodes_of("south", 1)


def placed(cluster, nodes):
    cluster.nodes, cluster.names = nodes, tuple(node.name for node in nodes)
    cluster.ledger_options = ("--encrypted",)
    return cluster


def six_hosts():
    """For the lab and for the ledger, which see no sites."""
    whole = placed(Cluster(NAME, INVENTORY.with_name("hosts.yml")), NORTH + SOUTH)
    whole.vip, whole.other_port = "10.0.0.180,10.0.1.180", 5000
    whole.inventory.write_text(json.dumps({"postgres": {
        "vars": {"pgmahout_network": NETWORKS},
        "hosts": {node.name: {"ansible_host": node.address} for node in whole.nodes}}}), "utf-8")
    return whole


SIX_HOSTS = kinds.Kind(six_hosts)


class Site(InitialCluster):
    def __init__(self, nodes):
        self.title = nodes[0].name[:-1]
        Cluster.__init__(self, NAME, INVENTORY.with_name(self.title))
        placed(self, nodes)
        self.vip = nodes[0].address[:-1] + "0"

    def describe(self, *options):
        self.init(PGMAHOUT, "--system", SYSTEM.base, "--stack", STACK, "--vip", self.vip, "--cluster-name", self.title, *options)
        self.write("zz_lab_settings", SETTINGS)

    def status(self):
        return pgmahout(self, "status", "--json").document()

    def followers(self):
        """From which address each server streams."""
        return self.everywhere(lambda host: self.try_on(
            host, "sudo", "-u", "postgres", "psql", "-XAtq", "-c",
            "SELECT sender_host FROM pg_stat_wal_receiver WHERE status = 'streaming'"), self.servers)


def link(whole, loss="0"):
    whole.lab("netem", "controller", "--delay", HALF_OF_THE_ROUND_TRIP, "--loss", loss)


def has_caught_up(follower, primary):
    """All its servers stream from that node, and have replayed what it had written when the wait began."""
    goal = follower.sql(primary.name, "SELECT pg_current_wal_flush_lsn()")
    assert wait_for(lambda: set(follower.followers()) == {primary.address}, HANGS, 1), pgmahout(follower, "status").said
    for host in follower.servers:
        assert wait_for(lambda host=host: follower.try_on(
            host, "sudo", "-u", "postgres", "psql", "-XAtqc", f"SELECT pg_last_wal_replay_lsn() >= '{goal}'") == "t", HANGS, 1)


def follows(follower, leader):
    assert not health.wait_healthy(leader, HANGS)
    has_caught_up(follower, leader.node(leader.primary()))


def switchover_words(leader, follower):
    return leader.argv("run", "--", PGMAHOUT, "site", "switchover", "--yes", "-i", leader.inventory, "--to", follower.inventory)


def kill_switchover(leader, follower, after, seconds):
    """So long after it has announced that step."""
    with subprocess.Popen(switchover_words(leader, follower), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as command:
        said = []
        while not said or after not in said[-1]:
            said.append(command.stdout.readline())
            assert said[-1], "".join(said)
        time.sleep(seconds)
        command.kill()


class Ledger(watch.Watch):
    def flows(self):
        since = time.monotonic()
        assert wait_for(lambda: (self.directory / "receipts").exists() and self.writing_since(since, 2), HANGS), \
            self.receipts().errors

    def gap_since(self, moment):
        self.flows()
        return max(gap.seconds for gap in self.receipts().gaps() if gap.ended > moment)

    def lost(self):
        receipts = self.receipts()
        rows = self.cluster.psql(self.cluster.primary(), "ledger", audit.STATEMENT.format(run=self.run_name))
        return set(receipts.acknowledged) - {int(row) for row in rows.splitlines()}


@contextmanager
def ledger(whole, directory, route="manager"):
    """A client that knows both sites writes meanwhile. It must lose nothing, and no two nodes may write at once."""
    with Ledger(whole, directory, f"sites-{time.time():.0f}", route=route) as running:
        running.flows()
        yield running
        running.flows()
    assert not running.lost()
    assert not writers.two_writers(running.samples())
    assert all(running.samples().values())
