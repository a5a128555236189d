"""Plays faults to the alerts of templates/monitoring/alerts.yml, by what nodes would say then.

Each row changes a cluster of three healthy nodes and names the alerts that have to fire, and no other
one may. An alert without a row, or one that fires too early, is a failure, too. Prometheus' own
promtool computes them, from the very file that `pgmahout monitoring` writes for users beside the
alerts; PGMAHOUT_UPDATE_GOLDEN=1 makes it anew. promtool and Alertmanager's amtool also read what pgmahout renders for
the nodes.
"""
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
RULES = ROOT / "templates/monitoring/alerts.yml"
TESTS = ROOT / "templates/monitoring/alerts_test.yml"
PAGE = ROOT / "docs/monitoring.md"
RUNBOOKS = ROOT / "docs/runbooks.md"
NODES = ("n0", "n1", "n2")
PRIMARY = "n0"
SETTINGS = {"pgmahout_monitoring": "prometheus", "pgmahout_mail_server": "smtp.example.com",
            "pgmahout_mail_user": "ops", "pgmahout_mail_password": "a\"b\\c: #{d} 'e' Ж",
            "pgmahout_alert_heartbeat": "https://hc.example.com/1",
            "pgmahout_alert_receivers":
                "ops@example.com, https://hooks.slack.com/services/T/B/X, https://hooks.example.com/KEY"}
STEP = 5  # seconds between two values
LENGTH = 1000  # values
HEALTHY = {"node_fenced": 0, "node_guarded": 1, "node_paused": 0, "quorum": 1, "server_answers": 1, "node_commits": 1,
           "connections": 10, "connections_limit": 100, "pool_free": 20, "pooler_wait_seconds": 0, "pool_size": 32,
           "xid_age": 1000, "archive_failing": 0}
OF_PRIMARY = {"synchronous_needed": 1, "synchronous_present": 2, "slot_limit_bytes": 1000}


def series(name: str, node: str, value: str, **labels: str) -> dict[str, str]:
    named = {"cluster": "db", "node": node, **labels}
    inside = ",".join(f"{key}='{text}'" for key, text in named.items())
    return {"series": f"{name}{{{inside}}}", "values": value}


def always(value: float) -> str:
    return f"{value}x{LENGTH}"


def healthy() -> dict[tuple[str, str], dict[str, str]]:
    """What three nodes say, by name and node."""
    told = {}
    for node in NODES:
        leads = node == PRIMARY
        told["up", node] = series("up", node, always(1), job="pgmahout")
        told["node_uname_info", node] = series("node_uname_info", node, always(1), job="pgmahout")
        # The clock of promtool begins at 0.
        told["written_timestamp_seconds", node] = series(
            "pgmahout_written_timestamp_seconds", node, f"0+{STEP}x{LENGTH}")
        told["disk_free_ratio", node] = series("pgmahout_disk_free_ratio", node, always(0.5),
                                               directory="data")
        values = {**HEALTHY, "node_primary": int(leads), "node_streaming": int(not leads),
                  "node_vip": int(leads)}
        if leads:
            values |= OF_PRIMARY
        for name, value in values.items():
            told[name, node] = series(f"pgmahout_{name}", node, always(value))
        if leads:
            told["slot", node] = series("pgmahout_slot_retained_bytes", node, always(10), slot="n1")
        else:
            told["replication_lag_bytes", node] = series("pgmahout_replication_lag_bytes", node,
                                                         always(0))
            told["replication_delay_seconds", node] = series("pgmahout_replication_delay_seconds",
                                                             node, always(0))
    return told


def dark(*nodes: str) -> dict:
    """Hosts that say nothing, which Prometheus notes itself."""
    return {("up", node): 0 for node in nodes} | {("*", node): None for node in nodes}


# Each fault changes these metrics for so many seconds, and Prometheus then fires these alerts.
CASES = [
    ("all is well", {}, 3900, set()),
    ("the primary is gone", dark(PRIMARY), 40, {"NoPrimary", "VirtualAddress", "HostSilent"}),
    ("the primary is gone for a moment", dark(PRIMARY), 25, set()),
    ("the server of the primary hangs", {("node_primary", PRIMARY): 0, ("server_answers", PRIMARY): 0},
     70, {"NoPrimary", "ServerDown"}),
    ("somebody promotes a standby", {("node_primary", "n1"): 1, ("node_streaming", "n1"): 0}, 20,
     {"TwoPrimaries"}),
    ("two hosts are dark", dark("n1", "n2"), 40, {"ClusterSilent", "HostSilent"}),
    ("all hosts are dark", dark(*NODES), 40, {"ClusterSilent", "HostSilent"}),
    ("both standbys are gone", {("synchronous_present", PRIMARY): 0}, 20, {"CommitsWait"}),
    ("no commit at the holder of the address", {("node_commits", PRIMARY): 0}, 15, {"ClientsCannotWrite"}),
    ("no commit at another node", {("node_commits", "n1"): 0}, 15, set()),
    ("no commit at any node, and none has an address",
     {("node_commits", node): 0 for node in NODES} | {("node_vip", node): None for node in NODES}, 15,
     {"ClientsCannotWrite"}),
    ("a page is damaged", {"finding": "data.damaged"}, 310, {"Finding"}),
    ("the watchdogs see no quorum", {("quorum", node): 0 for node in NODES}, 40, {"NoQuorum"}),
    ("nobody has the virtual IP", {("node_vip", PRIMARY): 0}, 40, {"VirtualAddress"}),
    ("two have the virtual IP", {("node_vip", "n1"): 1}, 40, {"VirtualAddress"}),
    ("a disk is full", {("disk_free_ratio", "n1"): 0.01}, 20, {"DiskFull"}),
    ("a disk is nearly full", {("disk_free_ratio", "n1"): 0.08}, 310, {"DiskNearlyFull"}),
    ("a standby's server is down", {("server_answers", "n2"): 0, ("node_streaming", "n2"): 0}, 70,
     {"ServerDown"}),
    ("a node is fenced", {("server_answers", "n2"): 0, ("node_streaming", "n2"): 0,
                          ("node_fenced", "n2"): 1}, 310, {"Fenced"}),
    ("a standby does not stream", {("node_streaming", "n2"): 0}, 70, {"NotStreaming"}),
    ("a standby is far behind", {("replication_lag_bytes", "n1"): 5e8,
                                 ("replication_delay_seconds", "n1"): 90}, 310, {"Behind"}),
    ("replay stands still on a standby", {("replication_lag_bytes", "n1"): 5e8,
                                          ("replication_delay_seconds", "n1"): None}, 310, {"Behind"}),
    ("a standby has much to replay, and does it", {("replication_lag_bytes", "n1"): 5e8,
                                                   ("replication_delay_seconds", "n1"): 2}, 310, set()),
    ("the other site leads", {"site": 1, ("node_primary", PRIMARY): 0}, 70, set()),
    ("the following site is far behind", {"site": 90, ("node_primary", PRIMARY): 0}, 70, {"SiteBehind"}),
    ("no site leads", {"site": 1, ("node_primary", PRIMARY): 0, "finding": "site.no_leader"}, 40, {"NoPrimary"}),
    ("both sites accept writes", {"finding": "site.two_writers"}, 20, {"TwoPrimaries"}),
    ("a slot keeps nearly all that it may", {("slot", PRIMARY): 900}, 70, {"SlotAtRisk"}),
    ("PostgreSQL cannot archive", {("archive_failing", PRIMARY): 1}, 310, {"ArchiveFailing"}),
    ("a guard does not run", {("node_guarded", "n1"): 0}, 70, {"Unguarded"}),
    ("a node writes nothing any more", {("written_timestamp_seconds", "n1"): 0}, 130, {"Unguarded"}),
    ("a node has no word for us", {("*", "n1"): None, ("up", "n1"): 1}, 70, {"Unguarded"}),
    ("many clients", {("connections", PRIMARY): 95}, 310, {"Connections"}),
    ("Pgpool-II is full", {("pool_free", "n1"): 0}, 70, {"PoolFull"}),
    ("clients of PgBouncer wait", {("pooler_wait_seconds", "n1"): 20}, 70, {"PoolerWaits"}),
    ("they wait for a switchover", {("pooler_wait_seconds", "n1"): 20}, 30, set()),
    ("a hook fails", {"finding": "entrance.stuck"}, 40, {"Entrance"}),
    ("nothing is frozen", {("xid_age", PRIMARY): 6e8}, 610, {"TransactionIds"}),
    ("failover is paused for a lunch", {("node_paused", node): 1 for node in NODES}, 3000, set()),
    ("somebody forgot to resume", {("node_paused", node): 1 for node in NODES}, 3700, {"Paused"}),
    ("the primary has just changed", {"last_change": 0}, 60, {"PrimaryChanged"}),
    ("it has lost commits", {"last_change": 2}, 60, {"PrimaryChanged", "CommitsLost"}),
    ("the cluster has just been restored", {"last_change": 0, "restore": "yesterday"}, 60, {"Restored"}),
    ("something hinders a failover", {"obstacle": "disk.hangs"}, 15, {"FailoverNotReady"}),
    ("something hinders a failover for a moment", {"obstacle": "disk.hangs"}, 5, set()),
    ("a backup is due and not made", {"finding": "backup.missing"}, 310, {"Finding"}),
    ("a subscriber confirms commits", {"finding": "logical.confirms"}, 310, {"Finding"}),
    ("a switch of the major version was cut off", {"finding": "upgrade.switching"}, 310, {"Finding"}),
    ("a server would not start again", {"finding": "server.next_start"}, 310, {"Finding"}),
    ("an index is invalid", {"finding": "index.invalid"}, 310, {"Finding"}),
    ("Patroni hangs", {"finding": "patroni.silent"}, 310, {"Finding"}),
    ("status finds what has an alert of its own", {"finding": "primary.none"}, 310, set()),
]


def told_in(changes: dict) -> list[dict[str, str]]:
    told = healthy()
    for where, value in changes.items():
        if where == "last_change":
            told[where, PRIMARY] = series("pgmahout_last_change_timestamp_seconds", PRIMARY, always(0),
                                          **{"from": "n1", "to": PRIMARY})
            told["loss", PRIMARY] = series("pgmahout_last_change_loss", PRIMARY, always(value))
        elif where == "restore":
            told[where, PRIMARY] = series("pgmahout_last_change_restore", PRIMARY, always(1), moment=value)
        elif where == "obstacle":
            told[where, "n1"] = series("pgmahout_obstacle", "n1", always(1), id=value, hinders="failover")
        elif where == "site":
            for name, shown in (("site_follows", 1), ("site_behind_seconds", value), ("site_behind_bytes", 4096)):
                told[name, "n1"] = series(f"pgmahout_{name}", "n1", always(shown))
        elif where == "finding":
            told[where, PRIMARY] = series("pgmahout_finding", PRIMARY, always(1), id=value,
                                          severity="warning")
        elif where[0] == "*":
            # A host that is up still reports its machine's metrics.
            kept = ("up", "node_uname_info") if changes.get(("up", where[1])) else ("up",)
            told = {key: each for key, each in told.items() if key[1] != where[1] or key[0] in kept}
        elif value is None:
            del told[where]
        else:
            told[where]["values"] = always(value)
    return list(told.values())


def promtool_test(name: str, changes: dict, seconds: int, expected: set[str]) -> dict:
    return {"name": name, "interval": f"{STEP}s", "input_series": told_in(changes),
            "promql_expr_test": [{
                "expr": "count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0",
                "eval_time": f"{seconds}s",
                "exp_samples": [{"labels": f"{{alertname='{each}'}}", "value": 0}
                                for each in sorted(expected)]}]}


HEADER = """---
# Faults, and the alerts that fire for each:  promtool test rules alerts_test.yml
# Written by tests/monitoring/test_alerts.py.
rule_files: [alerts.yml]
evaluation_interval: 5s
tests:
"""


def as_file() -> str:
    """A series that stands in several faults is written once, with a name of its own."""
    named: dict[str, str] = {}
    text = HEADER
    for case in CASES:
        test = promtool_test(*case)
        known, further = [], []
        for each in test["input_series"]:
            words = f'{{series: "{each["series"]}", values: {each["values"]}}}'
            if words in named:
                known.append(f"*{named[words]}")
            else:
                named[words] = f"s{len(named)}"
                further.append(f"&{named[words]} {words}")
        lines = [", ".join(known[first:first + 16]) for first in range(0, len(known), 16)] + further
        text += (f"  - name: {test['name']}\n    interval: {test['interval']}\n    input_series: [\n      "
                 + ",\n      ".join(lines) + "]\n    promql_expr_test:\n")
        for asked in test["promql_expr_test"]:
            fire = [f"          - {{labels: \"{each['labels']}\", value: 0}}\n" for each in asked["exp_samples"]]
            text += (f"      - expr: {asked['expr']}\n        eval_time: {asked['eval_time']}\n"
                     f"        exp_samples:{'' if fire else ' []'}\n" + "".join(fire))
    return text


def test_file_for_users_has_these_faults():
    if os.environ.get("PGMAHOUT_UPDATE_GOLDEN"):
        TESTS.write_text(as_file(), encoding="utf-8")
    assert TESTS.read_text(encoding="utf-8") == as_file()


def test_each_fault_fires_its_alerts():
    subprocess.run(["promtool", "test", "rules", TESTS], check=True)


def test_each_alert_has_a_fault_and_a_row_in_the_manual():
    alerts = set(re.findall(r"- alert: (\w+)", RULES.read_text(encoding="utf-8"))) - {"Heartbeat", "Aftermath"}
    assert alerts == set().union(*(case[3] for case in CASES))
    assert alerts == set(re.findall(r"^\| \[`(\w+)`\]\S+ \| (?:critical|warning|info)", PAGE.read_text("utf-8"), re.M))


def test_each_alert_links_to_a_whole_runbook():
    sections = dict(re.findall(r"^## (\w+)\n(.*?)(?=^## )", RUNBOOKS.read_text("utf-8"), re.M | re.S))
    rules = yaml.safe_load(RULES.read_text("utf-8"))["groups"][0]["rules"]
    assert list(sections) == [rule["alert"] for rule in rules]
    for rule in rules:
        # tests/harm opens the links of real messages.
        assert rule["annotations"]["runbook_url"] == "{{ $externalURL }}/user/#" + rule["alert"].lower()
        assert re.findall(r"^\*\*(.*?)\*\*", sections[rule["alert"]], re.M) == ["Clients notice:", "What heals by itself:", "Repair:", "Never"]


def test_programs_read_the_files_of_a_node(pgmahout, tmp_path):
    """Its receivers and its password are not easy to write."""
    inventory = shutil.copytree(ROOT / "inventories/lab", tmp_path / "inventory")
    (inventory / "group_vars/postgres/zz.yml").write_text(json.dumps(SETTINGS), encoding="utf-8")
    subprocess.run([pgmahout, "render", "-i", inventory, "--host", "postgres1", "--out", tmp_path / "out"], check=True)
    files = tmp_path / "out/postgres1/etc/pgmahout/monitoring"
    subprocess.run(["promtool", "check", "config", files / "prometheus.yml"], check=True)
    subprocess.run(["amtool", "check-config", files / "alertmanager.yml"], check=True)
    told = yaml.safe_load((files / "alertmanager.yml").read_text("utf-8"))
    assert told["global"]["smtp_auth_password"] == SETTINGS["pgmahout_mail_password"]
    assert [len(told["receivers"][0].get(f"{kind}_configs", [])) for kind in ("email", "slack", "webhook")] == [1, 1, 1]
