"""A host is lost for good in a switch between PostgreSQL 15 and 17. The tests are one story."""
import application
import pytest
import upgrades
from failoverlib import site, stacks, watch
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import INCOMPLETE, REFUSED, pgmahout
from steps import played
from upgrades import NEW, OLD, until, upgrade

FILES = "/etc/pgmahout/upgrade/files"
pytestmark = pytest.mark.cluster(upgrades.OLD_CLUSTER)


def give_up(trial, host):
    cluster = trial.cluster
    assert "add --lost" in " ".join(upgrade(cluster, "switch", "--yes", code=REFUSED).said.split())
    assert f"GIVE UP {host}" in upgrade(cluster, "switch", "--lost", host, "--yes", "--json").said
    trial.wait_for_writes(HANGS)
    assert not {"failover.paused", "upgrade.switching"} & set(upgrades.findings(cluster))


def replace(trial, host):
    cluster = trial.cluster
    cluster.lab("renew", host)
    cluster.lab("pin")
    stacks.playbook(cluster, "playbooks/replace_node.yml", "-e", f"node={host}")
    watch.refresh(cluster)
    trial.watch.probe(host)


def test_a_standby_is_lost_in_the_conversion(cluster, tmp_path):
    def standby_lost(trial):
        host = trial.standbys[0]
        until(cluster, "making the standbys", "switch", then=lambda: trial.power_off(host))
        upgrades.await_agents(cluster, cluster.others(host))
        give_up(trial, host)
        upgrade(cluster, "cancel", "--yes", code=INCOMPLETE)
        replace(trial, host)

    upgrade(cluster, "prepare", "--to", NEW, "--yes")
    played(cluster, standby_lost, tmp_path)
    assert upgrades.serving(cluster) == {OLD}
    upgrades.leaves_nothing_of(cluster, NEW)


def test_the_primary_is_lost_when_only_one_standby_has_switched(cluster, tmp_path):
    """That standby alone has confirmed the new version's commits. The lost host returns once, against the manual."""
    def primary_lost(trial):
        host, behind = trial.primary, trial.standbys[0]
        cluster.on(behind, "chmod", "-x", FILES)
        trial.fault("switch", lambda: upgrade(cluster, "switch", "--yes", code=INCOMPLETE))
        cluster.on(behind, "chmod", "+x", FILES)
        cluster.sql(host, "CREATE ROLE confirmed")
        upgrade(cluster, "switch", "--lost", host, "--yes", code=REFUSED)
        trial.power_off(host)
        give_up(trial, host)
        assert cluster.sql(cluster.primary(), "SELECT count(*) FROM pg_roles WHERE rolname = 'confirmed'") == "1"
        trial.boot(host)
        assert wait_for(lambda: cluster.try_on(host, "runuser", "-u", "postgres", "--", "psql", "-XAtc",
                                               "SELECT pg_is_in_recovery()") == "t", HANGS)
        trial.power_off(host)
        upgrade(cluster, "finish", "--yes", code=INCOMPLETE)
        cluster.configure(upgrades.SETTINGS.format(NEW))
        replace(trial, host)

    application.feed(cluster, cluster.primary(), "bench", upgrades.IDENTITIES)
    for phase in (("prepare", "--to", NEW, "--online"), ("build",)):
        upgrade(cluster, *phase, "--yes")
    before = application.contents(cluster)
    played(cluster, primary_lost, tmp_path)
    assert upgrades.serving(cluster) == {NEW}
    assert application.tables(application.contents(cluster)) == application.tables(before)
    upgrades.leaves_nothing_of(cluster, OLD)
    site.second_run_changes_nothing(cluster)
    verified = pgmahout(cluster, "verify")
    assert verified.code == 0, verified.said
