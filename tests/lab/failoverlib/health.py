"""Whether the whole cluster is healthy: replication, slots, Pgpool-II and watchdog, on every host."""

from __future__ import annotations

import json
import time
from dataclasses import dataclass, field

from failoverlib.cluster import Cluster, Failed

# Subscribers are senders too.
STANDBYS = ("pg_stat_replication WHERE pid NOT IN (SELECT pid FROM pg_stat_activity WHERE datid IS NOT NULL)"
            " AND usename <> 'streaming_replica' AND application_name <> 'pgmahout'")
SERVER = f"""SELECT json_build_object(
  'standby', pg_is_in_recovery(),
  'receiver', (SELECT json_build_object('timeline', received_tli, 'from', sender_host)
               FROM pg_stat_wal_receiver WHERE status = 'streaming'),
  'senders', (SELECT coalesce(json_agg(application_name), '[]') FROM {STANDBYS} AND state = 'streaming'),
  'slots', (SELECT coalesce(json_object_agg(slot_name, active), '{{}}') FROM pg_replication_slots
            WHERE slot_type = 'physical' AND slot_name <> 'pgmahout_upgrade_copy'),
  'timeline', CASE WHEN pg_is_in_recovery() THEN '0'
              ELSE substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) END)"""
# One line each; the third asks how many watchdogs the one here sees, and who leads.
SCRIPT = f"""
export PCPPASSFILE=/var/lib/postgresql/.pcppass
timeout 10 psql -XAtq -d postgres -c "{' '.join(SERVER.split())}" || echo -
timeout 10 psql -XAtq -h 127.0.0.1 -p 9999 -U pgpool -d postgres -c 'show pool_nodes' | tr '\\n' ';'
echo
timeout 10 pcp_watchdog_info -h 127.0.0.1 -w -U pgpool | tr '\\n' ';'
echo
ip -o -4 addr | grep -c ' {Cluster.vip}/'
systemctl is-active "postgresql@$(psql -XAtq -d postgres -c "SELECT current_setting('server_version_num')::int / 10000")-main"
"""
# The third line counts standbys that are no voters yet, the last one is "active" when all three services are.
PATRONI_SCRIPT = f"""
timeout 10 psql -XAtq -d postgres -c "{' '.join(SERVER.split())}" || echo -
echo
timeout 10 psql -XAtq -d postgres -c "SELECT count(*) FROM {STANDBYS} AND sync_state = 'async'
  AND current_setting('synchronous_standby_names') <> ''" || echo
ip -o -4 addr | grep -c ' {Cluster.vip}/'
systemctl is-active pgmahout-patroni pgmahout-guard pgmahout-proxy | sort -u | xargs
"""


@dataclass
class View:
    """One host's answers; a part is empty if it gave no answer."""

    server: dict = field(default_factory=dict)
    pool: list[list[str]] = field(default_factory=list)
    watchdog: str = ""
    vip: bool = False
    service: str = ""


def _view(cluster: Cluster, host: str) -> View:
    script = PATRONI_SCRIPT if cluster.stack == "patroni" else SCRIPT
    try:
        said = cluster.on(host, "sudo", "-u", "postgres", "-H", "--", "sh", "-c",
                          f"({script.replace(Cluster.vip, cluster.vip)}) 2>/dev/null; :", seconds=40)
    except Failed:
        return View()
    lines = said.splitlines() + [""] * 5
    rows = [row.split("|") for row in lines[1].split(";") if row]
    server = json.loads(lines[0]) if lines[0].startswith("{") else {}
    return View(server, rows, lines[2], lines[3] == "1", lines[4])


def complaints(cluster: Cluster) -> list[str]:
    """The cluster's problems, one sentence each; empty if it is healthy."""
    views = dict(zip(cluster.names, cluster.everywhere(lambda host: _view(cluster, host))))
    servers = {host: views[host] for host in cluster.servers}
    mute = [f"{host}: PostgreSQL does not answer" for host, view in servers.items()
            if not view.server]
    outside = [f"PostgreSQL's service on {host} is {view.service}" for host, view in servers.items()
               if view.service != "active"]
    if cluster.stack == "patroni":
        return mute or [*outside, *_replication(cluster, servers), *_patroni(cluster, servers), *_address(cluster, views)]
    return mute or [*outside, *_replication(cluster, servers), *_pools(cluster, views), *_watchdogs(views),
                    *_address(cluster, views)]


def _replication(cluster: Cluster, views: dict[str, View]) -> list[str]:
    primaries = [host for host, view in views.items() if not view.server["standby"]]
    if len(primaries) != 1:
        return [f"primaries: {' '.join(primaries) or 'none'}"]
    primary = primaries[0]
    server = views[primary].server
    timeline = int(server["timeline"], 16)
    found = [f"{host} does not stream from {primary} on timeline {timeline}"
             for host, view in views.items()
             if host not in (primary, cluster.delayed) and not _follows(cluster, view, primary, timeline)]
    receivers = cluster.others(primary, cluster.delayed, cluster.witness if cluster.stack == "patroni" else "")
    if sorted(name for name in server["senders"] if name != cluster.delayed) != sorted(receivers):
        found.append(f"{primary} streams to {server['senders']}")
    return found + [f"{host} has the orphan slot {slot}" for host, view in views.items()
                    for slot, active in view.server["slots"].items() if not active and slot != cluster.delayed
                    and (host == primary or cluster.stack != "patroni")]


def _follows(cluster: Cluster, view: View, primary: str, timeline: int) -> bool:
    receiver = view.server["receiver"] or {}
    return receiver.get("from") in (primary, cluster.node(primary).address) and \
        receiver.get("timeline") == timeline


def _patroni(cluster: Cluster, views: dict[str, View]) -> list[str]:
    return [f"{host} has standbys that do not vote" for host, view in views.items()
            if not view.watchdog.isdigit() or int(view.watchdog) > len(cluster.never_promoted)]


def _pools(cluster: Cluster, views: dict[str, View]) -> list[str]:
    found = []
    for host, view in views.items():
        states = [row[3] for row in view.pool if len(row) > 6]
        # "waiting" means up, with no connection since the node was attached (pcp_node_info).
        if len(states) != len(cluster.backends) or not set(states) <= {"up", "waiting"}:
            found.append(f"Pgpool-II on {host} shows {' '.join(states) or 'nothing'}")
    return found


def _watchdogs(views: dict[str, View]) -> list[str]:
    return [f"the watchdog on {host} says {view.watchdog.split(';')[0] or 'nothing'}"
            for host, view in views.items() if view.watchdog.split(" ")[:1] != [str(len(views))]]


def _address(cluster: Cluster, views: dict[str, View]) -> list[str]:
    holders = [host for host, view in views.items() if view.vip]
    return [] if len(holders) == 1 or not cluster.has_vip else [f"the virtual IP is on {holders}"]


def wait_healthy(cluster: Cluster, seconds: float) -> list[str]:
    """Waits until the cluster is healthy. Returns the remaining problems if the time is up."""
    until = time.monotonic() + seconds
    while wrong := complaints(cluster):
        if time.monotonic() > until:
            return wrong
        time.sleep(1)
    return []
