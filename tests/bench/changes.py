"""One change of primary under one writing client, and what it costs."""

import time
from collections.abc import Callable
from pathlib import Path

from failoverlib import health, operations, scenarios
from failoverlib.cluster import Cluster, Failed, wait_for
from failoverlib.watch import Watch
from ledgerlib import audit


class Client(Watch):
    """The ledger's client alone."""

    def probe(self, host: str) -> None:
        """No host is probed."""


def crash(cluster: Cluster, primary: str) -> None:
    """Ends the primary's server without a warning."""
    cluster.on(primary, "kill", "-9", scenarios.postmaster(cluster, primary))


def switch_over(cluster: Cluster, primary: str) -> None:
    """Has another node take its place."""
    ended = operations.pgmahout(cluster, "switchover", "--to", cluster.others(primary)[0], "--yes")
    if ended.code:
        raise Failed(ended.said)


# A guard judges no host that never answered its ping. It still moves the virtual IP.
PLAIN = """sysctl -q net.ipv4.icmp_echo_ignore_all=1
sed -i "/pre_promote/d; /before_stop/d" /etc/pgmahout/patroni.yml
systemctl reload pgmahout-patroni"""


def make_plain(cluster: Cluster) -> None:
    """Before each run: a host that has booted answers again."""
    cluster.everywhere(lambda host: cluster.on(host, "sh", "-ec", PLAIN))
    cluster.everywhere(lambda host: cluster.on(host, "systemctl", "restart", "pgmahout-guard"))


def one_change(cluster: Cluster, directory: Path, backlog: bool,
               change: Callable[[Cluster, str], None], route: str = "manager") -> tuple[float, int]:
    """The longest gap in seconds, and how many acknowledged rows are missing afterwards."""
    if wrong := health.wait_healthy(cluster, 300):
        raise Failed(f"not well before it: {'; '.join(wrong)}")
    primary = cluster.primary()
    if backlog:
        scenarios.make_backlog(cluster, primary)
    run_name = f"crash-{time.time():.0f}"
    with Client(cluster, directory, run_name, route=route) as client:
        if not wait_for(lambda: (directory / "receipts").exists()
                        and client.writing_since(0, 3), 60):
            raise Failed("no writes through the virtual IP to begin with")
        change(cluster, primary)
        changed = time.monotonic()
        if not wait_for(lambda: client.writing_since(changed, 3), 120):
            raise Failed("no writes for two minutes")
        receipts = client.receipts()
    rows = cluster.psql(cluster.primary(), "ledger", audit.STATEMENT.format(run=run_name))
    kept = {int(line) for line in rows.splitlines()}
    return receipts.longest().seconds, len(set(receipts.acknowledged) - kept)
