"""Faults that nobody has written down. Each draw must be safe and honest, and nine in ten also serving and whole."""

import json
import time

from drawlib import faults, judge
from failoverlib import lab, trial
from failoverlib.cluster import ROOT
from steps import is_healthy

RESULTS = ROOT / "build/test-logs/draws.jsonl"
verdicts = []


def pytest_generate_tests(metafunc):
    if "seed" in metafunc.fixturenames:
        ranges = [[int(each) for each in part.split("-")] for part in metafunc.config.getoption("--seeds").split(",")]
        metafunc.parametrize("seed", [seed for ends in ranges for seed in range(ends[0], ends[-1] + 1)])


def test_draw_is_safe_and_honest(cluster, seed, tmp_path):
    is_healthy(cluster)
    fault = faults.draw(cluster, seed)
    power_loss = faults.adds_power_loss(seed)
    begun = time.monotonic()
    outcome = trial.play(cluster, f"draw-{seed}", lambda played: judge.judge(played, fault, power_loss), tmp_path / "notes",
                         trial.Patience(load=1))
    failed = judge.failed(outcome.wrong)
    verdicts.append(failed)
    print(f"      seed {seed}: {'; '.join(outcome.wrong) or 'passed'} ({time.monotonic() - begun:.0f} s)", flush=True)
    RESULTS.parent.mkdir(exist_ok=True)
    with RESULTS.open("a", encoding="utf-8") as results:
        print(json.dumps({"seed": seed, "stack": cluster.stack, "witness": bool(cluster.witness), "fault": fault.text,
                          "power_loss": power_loss, "failed": sorted(failed), "wrong": outcome.wrong}), file=results)
    if failed:
        lab.keep_logs(cluster, f"draw-{seed}")
    cluster.hurt = bool(failed) or fault.leaves_damage
    fault.tidy()
    assert not failed & {"safe", "honest"}, outcome.wrong


def test_nine_in_ten_are_also_serving_and_whole():
    """A short run may have one that is not."""
    assert verdicts
    assert sum(map(bool, verdicts)) <= max(1, len(verdicts) // 10)
