"""Clients that come to a standby's node, and that the primary's kernel passes to its server."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from failoverlib.cluster import LEDGER_PASSWORD, Cluster, Failed, run, wait_for
from failoverlib.lab import play_site
from failoverlib.trial import Trial

WAY = "select host(inet_client_addr()), host(inet_server_addr());"
THROUGH_HAPROXY = "127.0.0.2|127.0.0.1"
CONFIGURATION = "/etc/nftables.conf"
# As hardening guides have it: it tracks connections, drops by default, and lets loopback addresses use only loopback.
HARDENED = b"""flush ruleset
table inet filter {
  chain input {
    type filter hook input priority 0; policy drop;
    iif "lo" accept
    ip saddr 127.0.0.0/8 drop
    ip daddr 127.0.0.0/8 drop
    ct state invalid drop
    ct state established,related accept
    meta l4proto icmp accept
    tcp dport 22 accept
  }
  chain output {
    type filter hook output priority 0; policy drop;
    ct state new,established,related accept
  }
}
"""


def psql(cluster: Cluster, host: str, words: str = "") -> list[str]:
    return cluster.argv("run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", "psql", "-XAtq", "-v", "ON_ERROR_STOP=1",
                        f"host={cluster.node(host).address} port=5000 user=ledger dbname=ledger connect_timeout=30 {words}")


def through_the_kernel(cluster: Cluster, host: str) -> str:
    return f"127.0.0.2|127.0.2.{cluster.node(host).number}"


def expect_way(cluster: Cluster, host: str, wanted: str) -> None:
    """After a reload HAProxy lets nobody in until it has asked each node."""
    def found() -> str:
        return run(*psql(cluster, host), "-c", WAY).stdout.strip()
    if not wait_for(lambda: found() == wanted, 30):
        raise Failed(f"a client of {host} came by {found()}, not by {wanted}")


def kernel_passes_clients_as_strangers(cluster: Cluster) -> None:
    """The server sees no node's address, so it grants no node's rights."""
    for host in cluster.others(cluster.primary()):
        expect_way(cluster, host, through_the_kernel(cluster, host))
        said = run(*psql(cluster, host, "replication=true"), "-c", "IDENTIFY_SYSTEM").stdout
        if 'rejects replication connection for host "127.0.0.2"' not in said:
            raise Failed(f"replication through {host} was not rejected: {said}")


@contextmanager
def hardened_firewalls(cluster: Cluster) -> Iterator[None]:
    """Every node runs a hardened firewall, in which site.yml opens the cluster's ports."""
    def everywhere(script: str) -> None:
        cluster.everywhere(lambda host: cluster.on(host, "sh", "-ec", script))
    everywhere(f"cp {CONFIGURATION} {CONFIGURATION}.mild; systemctl start nftables")
    try:
        cluster.everywhere(lambda host: cluster.put(host, CONFIGURATION, HARDENED))
        play_site(cluster, "--tags", "firewall")
        everywhere("systemctl reload nftables")
        yield
    finally:
        everywhere(f"mv {CONFIGURATION}.mild {CONFIGURATION}; rm -f /etc/nftables.d/pgmahout.nft; systemctl stop nftables; "
                   "systemctl start pgmahout-internal-ports; systemctl reload pgmahout-proxy")


def firewall_reloaded_and_emptied(trial: Trial) -> None:
    """A reload keeps sessions. Without the kernel's rules HAProxy passes new clients on."""
    cluster, primary, host = trial.cluster, trial.primary, trial.standbys[0]
    with hardened_firewalls(cluster):
        if "policy drop" not in cluster.on(primary, "nft", "list", "table", "inet", "filter"):
            raise Failed("the hardened rules are not loaded")
        with subprocess.Popen(psql(cluster, host), text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT) as session:
            print(WAY, file=session.stdin, flush=True)
            ways = [session.stdout.readline().strip()]
            trial.fault(f"reload of the firewall and of HAProxy on {primary}", lambda: cluster.on(
                primary, "sh", "-ec", "systemctl reload nftables; nft list table ip pgmahout_handover; "
                                      "systemctl reload pgmahout-proxy"))
            ways.append(session.communicate(WAY, timeout=60)[0].strip())
        if ways != [through_the_kernel(cluster, host)] * 2:
            raise Failed(f"before and after the reload, the session said: {ways}")
        trial.fault(f"the rules of {primary} are emptied", lambda: cluster.on(primary, "nft", "flush", "ruleset"))
        expect_way(cluster, host, THROUGH_HAPROXY)
    expect_way(cluster, host, through_the_kernel(cluster, host))
    trial.wait_for_writes()
