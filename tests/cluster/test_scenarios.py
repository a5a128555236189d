"""Faults that somebody has written down: nothing acknowledged is lost, never two writers, and the cluster heals itself.

The stories `commit` and `release` play on what `init` writes, and the others on the older inventory of the lab. Whatever a
scenario leaves unwell is put back from a snapshot. Seconds are printed and judge nothing.
"""

import json
import random
from dataclasses import asdict

from backuplib import restoring
from backuplib.story import story_of
from failoverlib import kinds, lab, site, trial
from failoverlib.cases import CASES, EACH_COMMIT, EACH_RELEASE, ON_REQUEST, Case
from failoverlib.cluster import ROOT, STACK
from harness import stories

# tests/lab/fault_matrix reads it.
RESULTS = ROOT / f"build/test-logs/faults-{STACK}.jsonl"
FIVE = kinds.Kind(lambda: kinds.reference(hosts=5), kinds.deploy, "five")
SOAK = 100


def named(*beginnings):
    return [case for beginning in beginnings for case in (*CASES, *ON_REQUEST) if case.name.startswith(beginning)]


def exactly(names):
    return [case for name in names for case in CASES if case.name == name]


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
    cluster.other_port = case.port
    trial.settle(cluster, case.leader)
    cluster.forget_changes()
    outcome = trial.play(cluster, case.name, case.scenario, directory / case.name, patience, case.routes)
    wrong = judged(case, outcome)
    for text, count in outcome.errors.most_common():
        print(f"      {count} x {text}")
    print(f"      {trial.told(outcome.figures)}", flush=True)
    if not case.must_say:
        RESULTS.parent.mkdir(exist_ok=True)
        with RESULTS.open("a", encoding="utf-8") as results:
            print(json.dumps({"row": case.row, "name": case.name, "hosts": len(cluster.nodes), "wrong": wrong,
                              **asdict(outcome.figures)}), file=results)
    assert not wrong, "; ".join(wrong)
    return outcome


def attempt(cluster, case, directory, hold):
    """It begins with a healthy cluster, whatever the case before has left."""
    cluster.configure()
    if case.fresh or cluster.hurt:
        lab.put_back(cluster)
    cluster.hurt = True
    if case.settings:
        cluster.configure(case.settings)
        lab.play_site(cluster, "-e", "pgmahout_restart_primary=true")
    outcome = play(cluster, case, directory, hold)
    cluster.hurt = bool(case.settings) or outcome.figures.healed is None


def soak(cluster, directory, seed):
    """Cases at random, with nothing put back between them."""
    candidates = [case for case in CASES if not (case.must_say or case.settings or case.fresh)]
    for number, case in enumerate(random.Random(seed).choices(candidates, k=SOAK)):
        print(f"----  {number + 1}: {case.name}", flush=True)
        play(cluster, case, directory / str(number))


# Those with settings take longest, so they are dealt to the parts first.
OTHERS = sorted((case for case in CASES if case.name not in (*EACH_COMMIT, *EACH_RELEASE)), key=lambda case: not case.settings)


@stories(commit=(kinds.INITIAL, (*site.CHECKS, dropped_table_comes_back, *exactly(EACH_COMMIT))),
         release=(kinds.INITIAL, exactly(EACH_RELEASE)),
         others=(kinds.OLDER, OTHERS),
         five=(FIVE, named("power_loss_primary", "partition_primary", "five_hosts")),
         changes=(kinds.OLDER, named("parameters_changed", "member_left")),
         conversion=(kinds.OLDER, named("converted_there", "conversion_given_up", "converted_back")),
         switchovers=(kinds.OLDER, named("twenty_switchovers")),
         soak=(kinds.OLDER, (soak,)))
def test_scenario(cluster, step, tmp_path, pytestconfig):
    if isinstance(step, Case):
        attempt(cluster, step, tmp_path, pytestconfig.getoption("--hold"))
    elif step is soak:
        soak(cluster, tmp_path, pytestconfig.getoption("--seed"))
    else:
        step(cluster)
