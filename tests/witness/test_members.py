"""A witness is replaced, gives way to a server, and joins two nodes, while clients write. The tests are one story."""

import re
import time

import pytest
from failoverlib import scenarios, site, stacks, watch
from failoverlib.cluster import STACK
from steps import changed, played
from third_host import KEPT_WAL, THIRD, WITH_A_WITNESS, join, third_in_status, witness_gives_way

NAMED = ("-e", f"node={THIRD}", "-e", f"confirm={THIRD}")
pytestmark = pytest.mark.cluster(WITH_A_WITNESS)


def renew(cluster):
    cluster.lab("renew", THIRD)
    cluster.lab("pin")


def test_a_new_machine_replaces_the_witness(cluster, tmp_path):
    def replaced(trial):
        trial.power_off(THIRD)
        renew(cluster)
        # The servers ask it every second meanwhile, and distrust its key.
        time.sleep(10)
        assert len(cluster.on(THIRD, "ss", "-Htn", "state", "established", "sport = :22").splitlines()) < 6
        stacks.playbook(cluster, "playbooks/replace_node.yml", "-e", f"node={THIRD}")
        watch.refresh(cluster)
    played(cluster, replaced, tmp_path)


@pytest.mark.skipif(STACK != "pgpool", reason="Patroni keeps three nodes")
def test_the_witness_leaves_and_two_nodes_gain_one(cluster, tmp_path):
    def left_and_gained(trial):
        whole, nodes = cluster.hosts.read_text(), cluster.nodes
        trial.fault("retire_node.yml", lambda: stacks.playbook(cluster, "playbooks/retire_node.yml", *NAMED))
        cluster.hosts.write_text(re.sub(rf"    {THIRD}:\n(      .*\n)+", "", whole))
        stacks.playbook(cluster, "playbooks/remove_node.yml", *NAMED)
        assert '"format": 1' in cluster.on(nodes[0].name, "cat", "/etc/pgmahout/cluster.json")
        cluster.hosts.write_text(whole)
        renew(cluster)
        join(trial)
    played(cluster, left_and_gained, tmp_path)
    cluster.forget_changes()
    played(cluster, lambda trial: scenarios.power_loss(trial, trial.primary), tmp_path)


def test_the_witness_gives_way_to_a_third_server(cluster, tmp_path):
    played(cluster, witness_gives_way, tmp_path)
    assert not cluster.try_on(THIRD, "ls", "-d", KEPT_WAL)
    changed(cluster, "switchover", "--to", THIRD)
    assert third_in_status(cluster)["role"] == "primary"
    site.second_run_changes_nothing(cluster)
