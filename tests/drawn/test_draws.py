"""Faults that nobody has written down, also in the middle of operations. Each draw must be safe and honest, and nine in ten
also serving and whole."""

import json
import shutil
import time

import pytest
from drawlib import events, faults, judge
from drawlib.objects import Dice
from failoverlib import kinds, lab, trial
from failoverlib.cluster import ROOT
from steps import is_healthy
from third_host import WITH_A_WITNESS

RESULTS = ROOT / "build/test-logs/draws.jsonl"
verdicts = []


def seeds_in(text):
    ranges = [[int(each) for each in part.split("-")] for part in text.split(",") if part]
    return [seed for ends in ranges for seed in range(ends[0], ends[-1] + 1)]


def kind_of(what, seed):
    return WITH_A_WITNESS if Dice(seed).one_in(f"witness of {what}", 4) else kinds.INITIAL


def pytest_generate_tests(metafunc):
    """In the order of their kinds, so that each cluster boots once."""
    if "seed" in metafunc.fixturenames:
        draws = [pytest.param(kind, what, seed, id=f"{what}-{seed}") for kind in (kinds.INITIAL, WITH_A_WITNESS)
                 for what in ("faults", "operations") for seed in seeds_in(metafunc.config.getoption(what))
                 if kind_of(what, seed) is kind]
        metafunc.parametrize("kind, what, seed", draws, indirect=["kind"], scope="module")


def test_draw_is_safe_and_honest(cluster, kind, what, seed, tmp_path):
    def scenario(played):
        drawn.append(events.draw(played, seed) if what == "operations" else faults.draw(cluster, seed))
        judge.judge(played, drawn[0], power_loss)

    drawn, power_loss, begun = [], what == "faults" and faults.adds_power_loss(seed), time.monotonic()
    is_healthy(cluster)
    shutil.copytree(cluster.inventory, tmp_path / "inventory")
    try:
        wrong = trial.play(cluster, f"draw-{seed}", scenario, tmp_path / "notes", trial.Patience(load=1)).wrong
    finally:
        shutil.rmtree(cluster.inventory)
        shutil.copytree(tmp_path / "inventory", cluster.inventory)
    verdicts.append(failed := judge.failed(wrong))
    print(f"      seed {seed}: {'; '.join(wrong) or 'passed'} ({time.monotonic() - begun:.0f} s)", flush=True)
    RESULTS.parent.mkdir(exist_ok=True)
    with RESULTS.open("a", encoding="utf-8") as results:
        print(json.dumps({what: seed, "stack": cluster.stack, "witness": bool(cluster.witness), "fault": drawn[0].text,
                          "power_loss": power_loss, "failed": sorted(failed), "wrong": wrong}), file=results)
    if failed:
        lab.keep_logs(cluster, f"draw-{seed}")
    cluster.hurt = bool(failed) or drawn[0].leaves_damage
    drawn[0].tidy()
    assert not failed & {"safe", "honest"}, wrong


def test_nine_in_ten_are_also_serving_and_whole():
    assert verdicts
    assert sum(map(bool, verdicts)) <= len(verdicts) // 10
