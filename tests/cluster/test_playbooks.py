"""The playbooks that operate a cluster, as people run them without the command; and the commands that only look."""

import pytest
from failoverlib import kinds
from failoverlib.operations import pgmahout
from failoverlib.site import CHANGED
from failoverlib.stacks import playbook
from steps import ask, is_healthy, played

pytestmark = pytest.mark.cluster(kinds.INITIAL)


def said(cluster, *words):
    ended = pgmahout(cluster, *words)
    assert ended.code == 0, ended.said
    return ended.said


def document(cluster, *words):
    ended = pgmahout(cluster, *words)
    assert ended.code == 0, ended.said
    return ended.document()


def plays(cluster, directory, name, *words):
    played(cluster, lambda trial: trial.fault(name, lambda: playbook(cluster, f"playbooks/{name}.yml", *words)), directory)


def starts(cluster):
    return dict(zip(cluster.names, cluster.everywhere(lambda host: cluster.sql(host, "SELECT pg_postmaster_start_time()"))))


def test_the_commands_that_only_look(cluster, tmp_path):
    assert {check["verdict"] for check in document(cluster, "preflight", "--json")["checks"]} <= {"ok", "warn", "skipped"}
    assert [node["name"] for node in document(cluster, "inventory")["nodes"]] == list(cluster.names)
    said(cluster, "monitoring", "--out", str(tmp_path))
    assert all(node.address in "".join(file.read_text() for file in tmp_path.glob("*.yml")) for node in cluster.nodes)
    identifier = cluster.sql(cluster.primary(), "SELECT system_identifier FROM pg_control_system()")
    assert f"{identifier} (this cluster)" in said(cluster, "backup", "clusters")
    assert "full" in said(cluster, "backup", "list")


@pytest.mark.parametrize("name", ("preflight", "verify", "apply", "rolling_update"))
def test_a_playbook_without_work_changes_nothing(cluster, name):
    assert not CHANGED.findall(playbook(cluster, f"playbooks/{name}.yml"))


def test_switchover(cluster, tmp_path):
    to = cluster.others(cluster.primary())[-1]
    plays(cluster, tmp_path, "switchover", "-e", f"to={to}")
    assert cluster.primary() == to
    assert ask(cluster, f"host={cluster.vip} port=5000 user=ledger", "SELECT pg_is_in_recovery()") == "f"


@pytest.mark.parametrize("name", ("rolling_restart", "rolling_reboot"))
def test_only_the_named_node_starts_again(cluster, name):
    node, before = cluster.others(cluster.primary())[0], starts(cluster)
    playbook(cluster, f"playbooks/{name}.yml", "-e", f"nodes={node}")
    is_healthy(cluster)
    assert [host for host, start in starts(cluster).items() if start != before[host]] == [node]


def test_rejoin(cluster):
    node = cluster.others(cluster.primary())[0]
    cluster.on(node, "systemctl", "stop", cluster.unit, seconds=120)
    playbook(cluster, "playbooks/rejoin.yml", "-e", f"node={node}")
    assert cluster.sql(node, "SELECT status FROM pg_stat_wal_receiver") == "streaming"
