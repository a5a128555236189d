"""What 0.3.0 has left behind: a witness's WAL, backups, an open major upgrade, and an open move.

Its own `init` and playbooks make the cluster. Today's command then talks to its nodes, until today's site.yml has run.
"""

import re
import tempfile
from pathlib import Path

import accounts
import aged
import application
import upgrades
from aged import becomes_todays
from failoverlib import kinds, release, site
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import pgmahout
from harness import stories
from pods import Pods
from steps import changed, played
from third_host import THIRD, ThirdHostCluster, standby_replays_the_witness
from upgrades import NEW, OLD, ROUTES, upgrade

COMMIT = release.RELEASES["0.3.0"]
SETTINGS = upgrades.SETTINGS + "pgmahout_kubernetes_networks: 10.0.0.1/32\npgmahout_kubernetes_memory_mb: 512\n"


class ReleasedCluster(ThirdHostCluster):
    def __init__(self):
        super().__init__("--witness", THIRD)
        self.configure(SETTINGS.format(OLD))

    def init(self, program, *options):
        super().init(release.command(release.built(COMMIT)), *options)


def released(cluster, *words):
    done = aged.released(release.built(COMMIT), cluster, *words)
    assert done.returncode == 0
    return done.stdout


def is_switched_by_the_release(trial, *method):
    # This view keeps an extension from its update, at which that release gives up.
    trial.cluster.psql(trial.primary, application.ODD, "DROP VIEW slow")
    # It would find today's playbooks, which lie above the inventory.
    own = ("--playbook", str(release.built(COMMIT) / "site.yml"))
    trial.fault("the release's upgrade", lambda: released(trial.cluster, "upgrade", "--to", NEW, *method, *own, "--yes"))
    assert upgrades.serving(trial.cluster) == {NEW} and not runs_todays(trial.cluster)
    trial.wait_for_writes()


def runs_todays(cluster):
    today = pgmahout(cluster, "--version").said.strip()
    return set(cluster.everywhere(lambda host: cluster.on(host, "pgmahout", "--version"))) == {today}


def fails_over_with_the_witness(cluster, directory):
    assert runs_todays(cluster)
    played(cluster, standby_replays_the_witness, directory)


def restores_from_the_earlier_backup(cluster, directory):
    """The WAL after it comes from both versions."""
    application.feed(cluster, cluster.primary(), "postgres", "CREATE DATABASE late;\n\\connect late\nCREATE TABLE notes AS SELECT 'the last note'")
    dump = pgmahout(cluster, "restore", "--latest", "--database", "late", "--table", "notes", "--out", "-", seconds=600)
    assert dump.code == 0 and "the last note" in dump.said, dump.said[-2000:]


def changes_nothing_more(cluster, directory):
    site.second_run_changes_nothing(cluster)


def finishes_an_offline_upgrade(cluster, directory):
    def upgraded(trial):
        is_switched_by_the_release(trial)
        trial.fault("today's finish", lambda: upgrade(cluster, "finish", "--yes"))
    played(cluster, upgraded, directory, ROUTES)
    cluster.configure(SETTINGS.format(NEW))
    assert upgrades.serving(cluster) == {NEW} and runs_todays(cluster)
    upgrades.leaves_nothing_of(cluster, OLD)


def takes_an_online_upgrade_back(cluster, directory):
    def upgraded(trial):
        is_switched_by_the_release(trial, "--online")
        trial.fault("today's back", lambda: upgrade(cluster, "back", "--yes"))
        trial.fault("today's cancel", lambda: upgrade(cluster, "cancel", "--yes"))
    application.feed(cluster, cluster.primary(), "bench", upgrades.IDENTITIES)
    played(cluster, upgraded, directory, ROUTES)
    assert upgrades.serving(cluster) == {OLD} and runs_todays(cluster)
    upgrades.leaves_nothing_of(cluster, NEW)


def undoes_a_move(cluster, directory):
    """To end it the other way, the user runs the step that today's command repeats."""
    def moved(trial):
        trial.fault("the release's move", lambda: said.append(released(cluster, "move", "--yes")))
        assert not [host for host in cluster.names if cluster.try_on(host, "pgrep", "-x", "postgres")]
        assert re.search(r"sh promote\.sh \w+/\w+", said[0])[0] in changed(cluster, "move").said
        changed(cluster, "move", "--undo")

    said, pods = [], Pods(Path(tempfile.mkdtemp(prefix="pgmahout-pods-")), cluster.argv("run", "--"))
    try:
        released(cluster, "render", "--target", "cnpg", "--replica", "--secrets", "--out", str(pods.manifests))
        pods.apply()
        assert wait_for(lambda: pgmahout(cluster, "move", "--dry-run").code == 0, HANGS)
        played(cluster, moved, directory)
    finally:
        pods.delete()
    becomes_todays(cluster, directory)


RELEASED = kinds.Kind(ReleasedCluster, lambda cluster: aged.is_put_to_use(release.built(COMMIT), cluster), "left",
                      ("tests/life/aged.py", "tests/logical/application.py"))


@stories(witness=(RELEASED, (becomes_todays, fails_over_with_the_witness, restores_from_the_earlier_backup, changes_nothing_more)),
         offline=(RELEASED, (finishes_an_offline_upgrade,)),
         online=(RELEASED, (takes_an_online_upgrade_back,)),
         move=(RELEASED, (undoes_a_move,)))
def test_left(cluster, step, tmp_path):
    accounts.take(step, cluster, tmp_path)
