"""Each host has another firewall, active before pgmahout comes, and a sudo that wants a terminal.

The packages come from a signed repository that is laid out like pgdg's. The Ansible is the newest of conda-forge.
"""
import re
import sys

import pgdg
import pytest
from controller import must, new_controller
from failoverlib import kinds
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, run, wait_for
from lablib.lab import Lab
from lablib.systems import SYSTEM
from story import FAILED, Story

pytestmark = pytest.mark.cluster(kinds.UNKNOWN)
CLIENTS, CLIENT = "192.168.77.0/24", "192.168.77.2"
UFW, FIREWALLD, NFTABLES = "postgres1", "postgres2", "postgres3"
SWITCH_ON = {
    UFW: """apt-get -qq -y install ufw
ufw allow from 10.0.0.1 to any port 22 proto tcp && ufw limit 22/tcp && ufw --force enable && systemctl enable --now ufw""",
    FIREWALLD: "apt-get -qq -y install firewalld && systemctl enable --now firewalld && firewall-cmd --state",
    # Not Debian's sample: other names, and a reload would empty every table.
    NFTABLES: """apt-get -qq -y install nftables
cat >/etc/nftables.conf <<END
flush ruleset
table inet wall {
  chain incoming {
    type filter hook input priority 0; policy drop;
    iif "lo" accept
    ct state established,related accept
    meta l4proto icmp accept
    tcp dport 22 accept
  }
}
END
systemctl enable --now nftables && nft add table ip another_program"""}
# The users' own, and equal to one of ours.
THEIRS = {UFW: f"ufw allow from {CLIENTS} to any port 5001 proto tcp comment reports",
          FIREWALLD: f"firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={CLIENTS} port port=5001 "
                     "protocol=tcp accept' && firewall-cmd --reload"}
SETTINGS = {"firewall_nftables_table": "inet wall", "firewall_nftables_chain": "incoming",
            "pgmahout_client_networks": f"10.0.0.0/24, {CLIENTS}"}
OF_PGDG = pgdg.SETTINGS | {"pgmahout_pgpool_version": SYSTEM.pgpool}
SOURCES = "/etc/apt/sources.list.d"
# The first host has no source of pgdg.
THEIR_SOURCES = {
    "postgres2": ("postgres.list", f"deb [signed-by=/etc/apt/their.asc] {pgdg.URL}/apt {pgdg.SUITE} main"),
    "postgres3": ("pgdg.sources", f"Types: deb\nURIs: {pgdg.URL}/apt\nSuites: {pgdg.SUITE}\nComponents: main\n"
                                  "Signed-By: /etc/apt/their.asc")}
RULES = {UFW: "ufw status", FIREWALLD: "firewall-cmd --list-rich-rules; firewall-cmd --permanent --list-rich-rules",
         NFTABLES: "nft list table inet wall; cat /etc/nftables.d/pgmahout.nft"}
METRICS = "import urllib.request; print(urllib.request.urlopen('http://127.0.0.1:9093/metrics').read().decode())"


class Client:
    """A machine of another network, on the same wire."""

    def __init__(self, cluster):
        self.cluster = cluster
        lab = Lab(cluster.name)
        self.name = f"{lab.prefix}:client"
        must("ip", "netns", "add", self.name)
        must("ip", "-n", lab.lan.name, "link", "add", "client", "master", "br0", "up", "type", "veth", "peer", "name",
             "eth0", "netns", self.name)
        for words in (f"addr add {CLIENT}/24 dev eth0", "link set eth0 up", "route add default dev eth0"):
            must("ip", "-n", self.name, *words.split())

    def run(self, *words):
        """A host forgets its route when it boots."""
        self.cluster.everywhere(lambda host: self.cluster.on(host, "ip", "route", "replace", CLIENTS, "dev", "eth0"))
        return run("ip", "netns", "exec", self.name, *words)

    def writes_at(self, address):
        return self.run("env", f"PGPASSWORD={LEDGER_PASSWORD}", "psql", "-XAtc", "select pg_is_in_recovery()",
                        f"host={address} port=5000 user=ledger dbname=ledger connect_timeout=10").stdout == "f\n"

    def open_ports(self, address):
        knock = ("import socket\nfor port in 5000, 5001, 8404, 5002, 5432, 9999, 9000, 9090:\n"
                 f"    with socket.socket() as s: s.settimeout(3); s.connect_ex(('{address}', port)) or print(port)")
        return self.run(sys.executable, "-c", knock).stdout.split()

    def is_served(self):
        for address in (self.cluster.vip, *(node.address for node in self.cluster.nodes)):
            assert wait_for(lambda: self.writes_at(address), 60), address
            assert self.open_ports(address) == ["5000", "5001", "8404"], address


def alertmanagers_gossip(cluster):
    """They count a ping only if its answer came by UDP."""
    def peers(host):
        return re.findall(r"^alertmanager_cluster_pings_seconds_count\{.* [1-9]", cluster.on(host, "python3", "-c", METRICS), re.M)
    for host in cluster.names:
        assert wait_for(lambda: len(peers(host)) >= 2, HANGS), host


def nodes_are_not_throttled(cluster):
    """ufw's limit refuses the sixth connection within half a minute."""
    knock = f"import socket\nfor _ in range(12): socket.create_connection(('{cluster.node(UFW).address}', 22), 10).recv(4)"
    cluster.on(NFTABLES, "python3", "-c", knock)


@pytest.fixture(scope="module")
def story(cluster, scratch):
    cluster.everywhere(lambda host: cluster.on(host, "sh", "-ec", f"apt-get -qq update\n{SWITCH_ON[host]}", seconds=600))
    for host, words in THEIRS.items():
        cluster.on(host, "sh", "-ec", words, seconds=120)
    for host in cluster.names:
        cluster.put(host, "/etc/sudoers.d/00-hardened", b"Defaults requiretty\nDefaults:root !requiretty\n", "0440")
    begun = Story(cluster, new_controller("debian12", scratch))
    begun.controller.install()
    begun.controller.take_ansible_from_conda("2.20", "ansible=13")
    begun.has_ansible("2.20")
    with pgdg.served(cluster, scratch / "pgdg") as key:
        for host, (name, text) in THEIR_SOURCES.items():
            cluster.put(host, "/etc/apt/their.asc", key)
            cluster.put(host, f"{SOURCES}/{name}", f"{text}\n".encode())
        yield begun


@pytest.fixture(scope="module")
def client(cluster):
    return Client(cluster)


def test_a_firewall_that_it_cannot_open_stops_it_before_any_change(cluster, story):
    assert story.init("--pgdg") == ["PostgreSQL 17 with Pgpool-II 4.7 from pgdg on Debian 13 is untested"]
    story.configure(**OF_PGDG)
    assert "Incoming traffic passes: inet wall incoming" in story.bootstrap(code=FAILED)
    assert not cluster.try_on(UFW, "dpkg-query", "-W", "postgresql-common")


def test_the_hosts_keep_their_own_sources_and_tables(cluster, story):
    story.configure(**OF_PGDG, **SETTINGS)
    story.builds_the_cluster()
    cluster.on(NFTABLES, "nft", "list", "table", "ip", "another_program")
    for host, (name, text) in THEIR_SOURCES.items():
        assert cluster.on(host, "cat", f"{SOURCES}/{name}") == text
    for host in cluster.names:
        assert "\nW:" not in cluster.on(host, "apt-get", "update", "--error-on=any")
        assert "Inst pgpool2" not in cluster.on(host, "apt-get", "--simulate", "dist-upgrade")


def test_clients_and_nodes_get_through(cluster, story, client):
    nodes_are_not_throttled(cluster)
    alertmanagers_gossip(cluster)
    for host, words in ((UFW, "ufw reload"), (FIREWALLD, "firewall-cmd --reload"), (NFTABLES, "systemctl reload nftables")):
        cluster.on(host, *words.split(), seconds=120)
    story.fails_over()
    client.is_served()


def test_only_our_rules_go(cluster, story, client):
    story.configure(**OF_PGDG, **SETTINGS | {"pgmahout_client_networks": "10.0.0.0/24"})
    story.play("--tags", "firewall")
    for node in cluster.nodes:
        assert not client.open_ports(node.address)
        left = [line for line in cluster.on(node.name, "sh", "-ec", RULES[node.name]).splitlines() if CLIENTS in line]
        assert bool(left) == (node.name in THEIRS) and all("5001" in line and "pgmahout" not in line and "priority" not in line for line in left)
