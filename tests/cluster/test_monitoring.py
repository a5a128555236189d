"""Alerts that fire for their fault and for nothing else, by the Prometheus and Alertmanager of the nodes.

Each fault lasts until exactly its alerts fire, as each node's Prometheus that is left says; whatever else fires is a
failure. Messages go to a webhook on the controller, and must not come from each node. In the end a host of its own
watches instead of the nodes. The story `load` takes an hour, and belongs to no suite.
"""

import json
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import quote

import pytest
from failoverlib import health, kinds, scenarios
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, Cluster, Failed, run, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import pgmahout
from harness import stories

UNIT = "postgresql@15-main"
SETTINGS = "pgmahout_monitoring: {kind}\npgmahout_alert_receivers: http://10.0.0.1:8099/\n"
# A host that is no node.
MONITOR, ADDRESS = "monitor1", "10.0.0.190"
# Alerts that last ten minutes after each change of primary, or always fire.
LINGERS = {"PrimaryChanged", "Heartbeat"}
QUIET_SECONDS = 45
ASK = """
import json, sys, urllib.request
with urllib.request.urlopen(sys.argv[1], timeout=5) as answer:
    print(answer.read().decode())
"""
# Writes a line for each message that comes.
HEAR = """
import http.server, json, sys
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        told = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        alerts = [[each["status"], each["labels"]["alertname"], each["labels"].get("node", ""), each["startsAt"]]
                  for each in told["alerts"]]
        print(json.dumps(sorted(alerts)), flush=True)
        self.send_response(200)
        self.end_headers()
    def log_message(self, *words):
        pass
http.server.ThreadingHTTPServer(("", 8099), Hook).serve_forever()
"""


def configure(cluster: Cluster, kind: str, more: str = "") -> None:
    """Chooses whether the nodes or the monitoring host run Prometheus; that host has the same login as the nodes."""
    cluster.configure(SETTINGS.format(kind=kind) + more)
    file = cluster.inventory / "hosts.yml"
    key = Path("/var/lib/pgmahout-lab") / cluster.name
    login = {"ansible_host": ADDRESS, "ansible_user": "debian", "ansible_ssh_private_key_file": f"{key}/id_ed25519",
             "ansible_ssh_common_args": f"-o UserKnownHostsFile={key}/known_hosts"}
    groups = json.loads(file.read_text("utf-8")) | {"monitoring": {"hosts": {MONITOR: login}}}
    file.write_text(json.dumps(groups), encoding="utf-8")


def name_of(labels: dict[str, str]) -> str:
    """An alert that stands for many findings is named with its own, so that a fault can allow one and no other."""
    name = labels["alertname"]
    return f"{name}:{labels['id']}" if name in ("FailoverNotReady", "Finding") else name


class Watchers:
    """What each Prometheus says, by the name of its host."""

    def __init__(self, cluster: Cluster, places: dict[str, str] | None = None) -> None:
        self.cluster = cluster
        self.places = places or {node.name: node.address for node in cluster.nodes}
        self.messages: list[str] = []  # that have reached the webhook

    def ask(self, host: str, path: str) -> dict:
        address = self.places[host]
        done = run(*self.cluster.argv("run", "--", sys.executable, "-c", ASK, f"http://{address}:9090/api/v1/{path}"),
                   seconds=30)
        return json.loads(done.stdout)["data"] if done.returncode == 0 else {}

    def alerts(self, host: str, state: str) -> set[str]:
        alerts = self.ask(host, "alerts").get("alerts", [])
        return {name_of(each["labels"]) for each in alerts if each["state"] == state}

    def firing(self, host: str) -> set[str]:
        return self.alerts(host, "firing")

    def wait(self, wanted: set[str], hosts: list[str], allowed: set[str], patience: float = HANGS) -> str:
        """Waits until exactly the wanted alerts fire on each host; returns the seconds that each alert took."""
        begun = time.monotonic()
        seen: dict[str, set[str]] = {}
        after: dict[str, float] = {}
        while time.monotonic() - begun < patience:
            seen = {host: self.firing(host) - LINGERS - {"Aftermath"} for host in hosts}
            for alert in wanted & set().union(*seen.values()):
                after.setdefault(alert, time.monotonic() - begun)
            if odd := set().union(*seen.values()) - wanted - allowed:
                raise Failed(f"{', '.join(sorted(odd))} fires, too")
            if all(wanted <= alerts if wanted else not alerts for alerts in seen.values()):
                return ", ".join(f"{alert} after {seconds:.0f} s" for alert, seconds in after.items())
            time.sleep(1)
        raise Failed(f"wanted {sorted(wanted)}, and there is {seen}")


@dataclass
class Fault:
    """How it begins, what has to fire, and how it ends."""

    name: str
    begin: Callable[[Cluster], object]
    fires: set[str]
    end: Callable[[Cluster], object]
    allowed: set[str] = field(default_factory=set)  # what it may bring along, sooner or later
    blind: Callable[[], list[str]] = field(default=lambda: [])  # whose own Prometheus sees nothing of it
    patience: float = HANGS


def standbys(cluster: Cluster) -> list[str]:
    return cluster.others(cluster.primary())


def everywhere(cluster: Cluster, verb: str, unit: str, hosts: list[str]) -> None:
    cluster.everywhere(lambda host: cluster.on(host, "systemctl", verb, unit, seconds=90), hosts)


class Faults:
    """Remembers what was broken, because a broken cluster cannot be asked."""

    def __init__(self) -> None:
        self.hosts: list[str] = []
        self.processes: list[str] = []
        self.ended = threading.Event()

    def lose_standby(self, cluster: Cluster) -> None:
        self.hosts = standbys(cluster)[:1]
        cluster.lab("kill", *self.hosts)

    def boot(self, cluster: Cluster) -> None:
        cluster.lab("boot", *self.hosts)

    def stop_standbys(self, cluster: Cluster) -> None:
        self.hosts = standbys(cluster)
        everywhere(cluster, "stop", UNIT, self.hosts)

    def start_standbys(self, cluster: Cluster) -> None:
        everywhere(cluster, "start", UNIT, self.hosts)

    def fill_disk(self, cluster: Cluster) -> None:
        self.hosts = standbys(cluster)[:1]
        cluster.lab("diskfull", self.hosts[0], cluster.sql(self.hosts[0], "SHOW data_directory"))

    def free_disk(self, cluster: Cluster) -> None:
        cluster.lab("diskfree", self.hosts[0])

    def freeze_primary(self, cluster: Cluster) -> None:
        """No failover replaces it, because failover is paused and the guards are stopped."""
        self.hosts = [cluster.primary()]
        assert pgmahout(cluster, "pause", "--reason", "a test", "--yes").code == 0, "cannot pause"
        everywhere(cluster, "stop", "pgmahout-guard", list(cluster.names))
        self.processes = scenarios.server_processes(cluster, self.hosts[0])
        self.signal(cluster, "STOP")

    def signal(self, cluster: Cluster, name: str) -> None:
        """Some of the processes may have exited."""
        cluster.on(self.hosts[0], "sh", "-c", f"for p in {' '.join(self.processes)}; do kill -{name} $p || :; done")

    def thaw_primary(self, cluster: Cluster) -> None:
        self.signal(cluster, "CONT")
        everywhere(cluster, "start", "pgmahout-guard", list(cluster.names))
        wait_for(lambda: pgmahout(cluster, "resume", "--yes").code == 0, 60, 2)

    def pause_replay(self, cluster: Cluster) -> None:
        """While clients write."""
        self.hosts = standbys(cluster)[:1]
        cluster.sql(self.hosts[0], "select pg_wal_replay_pause()")
        primary = cluster.primary()
        cluster.sql(primary, "drop table if exists later; "
                             "create table later as select repeat('x', 1000) as text from generate_series(1, 60000)")

        def write() -> None:
            while not self.ended.wait(2):
                cluster.sql(primary, "insert into later values ('x')")

        self.ended.clear()
        threading.Thread(target=write).start()

    def resume_replay(self, cluster: Cluster) -> None:
        self.ended.set()
        cluster.sql(self.hosts[0], "select pg_wal_replay_resume()")

    def promote_standby(self, cluster: Cluster) -> None:
        """The guards would undo it in seconds."""
        self.hosts = standbys(cluster)[:1]
        for unit in ("pgmahout-guard", "pgmahout-heal"):
            everywhere(cluster, "stop", unit, list(cluster.names))
        cluster.sql(self.hosts[0], "select pg_promote()")

    def wake_guards(self, cluster: Cluster) -> None:
        for unit in ("pgmahout-guard", "pgmahout-heal"):
            everywhere(cluster, "start", unit, list(cluster.names))

    def list(self) -> list[Fault]:
        return [Fault("a standby's host loses power", self.lose_standby, {"HostSilent"}, self.boot,
                      blind=lambda: self.hosts),
                Fault("both standbys are stopped", self.stop_standbys, {"CommitsWait", "ServerDown"},
                      self.start_standbys),
                # The others find out, sooner or later, that the node has no room for a fence record.
                Fault("a disk fills", self.fill_disk, {"DiskFull"}, self.free_disk,
                      {"Finding:way.orders", "FailoverNotReady:way.orders"}, lambda: self.hosts),
                Fault("the primary hangs", self.freeze_primary, {"NoPrimary", "ServerDown", "Unguarded"},
                      self.thaw_primary, allowed={"PoolFull"}),
                Fault("replay stands still on a standby", self.pause_replay, {"Behind"}, self.resume_replay,
                      allowed={"Finding:standby.replay_paused"}, patience=2 * HANGS),
                Fault("somebody promotes a standby", self.promote_standby, {"TwoPrimaries"}, self.wake_guards,
                      allowed={"Unguarded", "CommitsWait", "Fenced"})]


FAULTS = Faults().list()


def is_calm(watchers: Watchers) -> bool:
    """The nodes test logins and gather findings in turns. So an alert may first fire when its fault has ended."""
    readiness = pgmahout(watchers.cluster, "status", "--json").document().get("readiness", {})
    return bool(readiness.get("failover") and readiness.get("rejoin")) and all(
        watchers.ask(host, "query?query=pgmahout_obstacle").get("result") == [] and not watchers.alerts(host, "pending")
        for host in watchers.places)


def play_fault(watchers: Watchers, fault: Fault) -> None:
    cluster = watchers.cluster
    try:
        fault.begin(cluster)
        hosts = [host for host in watchers.places if host not in fault.blind()]
        fired = watchers.wait(fault.fires, hosts, fault.allowed, fault.patience)
    finally:
        fault.end(cluster)
    print(f"      {fault.name}: {fired}", flush=True)
    # A node that has just come back may still cause an alert for a moment.
    fading = fault.fires | fault.allowed | {"NotStreaming", "HostSilent", "ServerDown", "Behind"}

    def has_faded() -> bool:
        is_ready = is_calm(watchers)
        # Meanwhile, too, no other alert may fire.
        watchers.wait(set(), list(watchers.places), fading)
        return is_ready

    assert wait_for(has_faded, HANGS, 1), f"an obstacle or a pending alert outlasts this, or a Prometheus is silent: {fault.name}"
    if wrong := health.wait_healthy(cluster, HANGS):
        raise Failed(f"not well after it: {'; '.join(wrong)}")


def told_once(watchers: Watchers) -> None:
    """Three Alertmanagers know of each alert, and one sends it. While a node leaves or joins, a second may send it too;
    all three do if they cannot reach each other."""
    counted = Counter(watchers.messages)
    assert counted, "no message came"
    thrice = [line for line, count in counted.items() if count >= 3]
    assert not thrice, f"told by each of them: {thrice}"
    twice = sum(count > 1 for count in counted.values())
    print(f"      {len(counted)} messages reached the webhook, {twice} of them twice", flush=True)


def switch(cluster: Cluster) -> None:
    ended = pgmahout(cluster, "switchover", "--to", standbys(cluster)[0], "--yes")
    assert ended.code == 0, f"switchover: {ended.said}"


def crash(cluster: Cluster) -> None:
    primary = cluster.primary()
    cluster.on(primary, "kill", "-9", scenarios.postmaster(cluster, primary))


def stay_quiet(watchers: Watchers) -> None:
    """A change of primary is reported, but not as a fault."""
    cluster = watchers.cluster
    for change in (switch, switch, crash):
        change(cluster)
        until = time.monotonic() + QUIET_SECONDS
        seen: set[str] = set()
        while time.monotonic() < until:
            seen |= set().union(*(watchers.firing(host) for host in cluster.names))
            time.sleep(1)
        assert seen == LINGERS, f"after a {change.__name__} {sorted(seen)} fire"


def load(cluster: Cluster, done: threading.Event) -> None:
    """pgbench ends with its connections, and is restarted."""
    words = ("env", f"PGPASSWORD={LEDGER_PASSWORD}", "pgbench", "-h", cluster.vip, "-p", "5000", "-U", "ledger")
    run(*cluster.argv("run", "--", *words, "-i", "-q", "-s", "10", "ledger"))
    while not done.is_set():
        run(*cluster.argv("run", "--", *words, "-n", "-c", "8", "-j", "2", "-R", "150", "-T", "60", "ledger"))
        done.wait(1)


def stay_quiet_under_load(watchers: Watchers, minutes: int = 60) -> None:
    """Whatever fired in all that time, each node's Prometheus knows."""
    cluster = watchers.cluster
    begun = time.monotonic()
    done = threading.Event()
    client = threading.Thread(target=load, args=(cluster, done))
    client.start()
    try:
        for number in range(1, 11):
            time.sleep(max(0.0, begun + number * minutes * 60 / 11 - time.monotonic()))
            ended = pgmahout(cluster, "switchover", "--to", standbys(cluster)[number % 2], "--yes")
            assert ended.code == 0, f"switchover: {ended.said}"
            print(f"      switchover {number} took {ended.seconds:.0f} s", flush=True)
        time.sleep(max(0.0, begun + minutes * 60 - time.monotonic()))
    finally:
        done.set()
        client.join()
    query = f'max_over_time(ALERTS{{alertstate="firing"}}[{minutes}m])'
    for host in cluster.names:
        fired = {each["metric"]["alertname"] for each in watchers.ask(host, f"query?query={quote(query)}")["result"]}
        assert fired == LINGERS, f"{host} had {sorted(fired)} fire"


def page(watchers: Watchers, place: str = Cluster.vip) -> None:
    """The status page as a browser shows it."""
    browser = ("chromium", "--headless", "--no-sandbox", "--disable-gpu", "--virtual-time-budget=3000", "--dump-dom")
    shown = run(*watchers.cluster.argv("run", "--", *browser, f"http://{place}:9090/user/"), seconds=90).stdout
    primary = watchers.cluster.primary()
    assert "All is well" in shown and f"The primary is {primary}" in shown, f"the page says: {shown[-2000:]}"


def graphs(watchers: Watchers) -> None:
    """Each query of the dashboard and of the page returns data on a healthy cluster."""
    dashboard = json.loads((Path(__file__).parents[2] / "templates/monitoring/dashboard.json").read_text("utf-8"))
    host = next(iter(watchers.places))
    # site.yml waits for the first scrape, which may come before the node has written its metrics.
    assert wait_for(lambda: watchers.ask(host, "query?query=pgmahout_info").get("result"), 60, 2), "no pgmahout_info"
    cluster = watchers.ask(host, "query?query=pgmahout_info")["result"][0]["metric"]["cluster"]

    def silent() -> set[str]:
        questions = [(panel["title"], target["expr"].replace("$cluster", cluster))
                     for panel in dashboard["panels"] for target in panel["targets"]]
        return {title for title, query in questions
                if not watchers.ask(host, f"query?query={quote(query)}").get("result")}

    # There were no backups, no change of primary yet, and nothing fires.
    allowed = {"What fires", "Age of the last backup", "Since when?", "How long did the last change take?",
               "What was lost in it?"}
    # Rates per minute have data only after a minute.
    assert wait_for(lambda: silent() <= allowed, HANGS, 5), f"no answer for {silent() - allowed}"


def lose_commits(watchers: Watchers) -> None:
    """Replication is asynchronous, and the primary's host loses power with unreplicated commits."""
    cluster = watchers.cluster
    watchers = Watchers(cluster, {MONITOR: ADDRESS})
    configure(cluster, "exporters", "pgmahout_synchronous: 'off'\npgmahout_durability: preferred\n")
    play_site(cluster)
    lost = cluster.primary()
    cluster.sql(lost, "create table if not exists only_here (id int)")
    cluster.lab("partition", lost, "--from", *cluster.others(lost))
    cluster.sql(lost, "insert into only_here values (1)")
    cluster.lab("kill", lost)
    cluster.lab("heal", lost)
    fired = watchers.wait({"CommitsLost", "HostSilent"}, list(watchers.places), {"NoPrimary", "VirtualAddress"})
    cluster.lab("boot", lost)
    wrong = health.wait_healthy(cluster, HANGS)
    assert not wrong, f"not well after it: {'; '.join(wrong)}"
    print(f"      commits are lost with their host: {fired}", flush=True)


def move_out(watchers: Watchers) -> None:
    """The nodes' own Prometheus servers stop, and the monitoring host sees the same."""
    cluster = watchers.cluster
    configure(cluster, "exporters")
    play_site(cluster)
    still = [host for host in cluster.names if cluster.try_on(host, "systemctl", "is-active", "pgmahout-prometheus")]
    assert not still, f"a Prometheus still runs on {still}"
    watchers = Watchers(cluster, {MONITOR: ADDRESS})
    page(watchers, ADDRESS)
    play_fault(watchers, FAULTS[0])
    assert "changed=0" in play_site(cluster).split(MONITOR)[-1], f"a second run changes something on {MONITOR}"


def with_a_monitoring_host() -> Cluster:
    cluster = kinds.reference()
    configure(cluster, "prometheus")
    return cluster


# Not from the cache: a boot from its disks would fire alerts.
HOSTS = kinds.Kind(with_a_monitoring_host)


@pytest.fixture(scope="module")
def watchers(cluster):
    play_site(cluster)
    made = Watchers(cluster)
    with subprocess.Popen(cluster.argv("run", "--", sys.executable, "-c", HEAR), stdout=subprocess.PIPE, text=True) as hook:
        reader = threading.Thread(target=lambda: made.messages.extend(line.strip() for line in hook.stdout))
        reader.start()
        yield made
        hook.terminate()
        reader.join()


@stories(usual=(HOSTS, (graphs, page, stay_quiet, *FAULTS[:4], told_once)),
         rare=(HOSTS, (*FAULTS[4:], told_once, move_out, lose_commits)),
         load=(HOSTS, (stay_quiet_under_load,)))
def test_alerts(watchers, step):
    if isinstance(step, Fault):
        play_fault(watchers, step)
    else:
        step(watchers)
