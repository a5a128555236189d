"""Clients that come to a standby's node, and that the primary's kernel passes to its server."""

from __future__ import annotations

from failoverlib.cluster import LEDGER_PASSWORD, Cluster, Failed, run, wait_for

WAY = "select host(inet_client_addr()), host(inet_server_addr());"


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
