"""Faults that somebody has written down: nothing acknowledged is lost, never two writers, and the cluster heals itself.

Whatever a scenario leaves unwell is put back from a snapshot. Seconds are printed and judge nothing.
"""

from backuplib import restoring
from backuplib.story import story_of
from failoverlib import kinds, lab, site, trial
from failoverlib.cases import EACH_COMMIT, EACH_RELEASE, OF_THE_REFERENCE, Case
from harness import stories


def dropped_table_comes_back(cluster):
    with story_of(cluster) as story:
        restoring.dropped_table_comes_back(story)


def judged(case, outcome):
    """The failures; for a test of the tests, the expected failures that were not reported."""
    if not case.must_say:
        return outcome.wrong
    return [f"unseen: {word}" for word in case.must_say if not any(word in said for said in outcome.wrong)]


def play(cluster, case, directory, hold=None):
    # Nothing repairs what a test of the tests breaks.
    patience = trial.Patience(heal=5 if case.must_say else trial.Patience.heal, hold=hold)
    cluster.is_lightly_used = False
    trial.settle(cluster, case.leader)
    cluster.forget_changes()
    outcome = trial.play(cluster, case.name, case.scenario, directory / case.name, patience, case.routes)
    wrong = judged(case, outcome)
    for text, count in outcome.errors.most_common():
        print(f"      {count} x {text}")
    print(f"      {trial.told(outcome.figures)}", flush=True)
    assert not wrong, "; ".join(wrong)
    return outcome


def attempt(cluster, case, directory, hold):
    """It begins with a healthy cluster, whatever the case before has left."""
    if cluster.hurt:
        lab.put_back(cluster)
    cluster.hurt = True
    cluster.hurt = play(cluster, case, directory, hold).figures.healed is None


@stories(commit=(kinds.INITIAL, (*site.CHECKS, dropped_table_comes_back, *EACH_COMMIT)),
         release=(kinds.INITIAL, EACH_RELEASE),
         reference=(kinds.OLDER, OF_THE_REFERENCE))
def test_scenario(cluster, step, tmp_path, pytestconfig):
    if isinstance(step, Case):
        attempt(cluster, step, tmp_path, pytestconfig.getoption("--hold"))
    else:
        step(cluster)
