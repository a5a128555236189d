"""pytest's side of the lab: the fixture `cluster`, stories, and the record of seconds."""

import json
import re
import time
from collections import Counter
from contextlib import ExitStack

import pytest
from failoverlib import built, kinds, lab, phases, shown
from failoverlib.cluster import ROOT, STACK
from lablib.systems import CHOSEN

SECONDS = ROOT / "build/test-logs/seconds.jsonl"
STANDING = pytest.StashKey()
FAILED = pytest.StashKey()
all_seconds = Counter()


def pytest_addoption(parser):
    options = parser.getgroup("lab")
    options.addoption("--story", action="append", metavar="NAME", help="of the files that tell several, only these stories")
    options.addoption("--keep", action="store_true", help="leave the lab as it is in the end")


def stories(**told):
    """Parametrizes a test with `step`. A story is a kind of cluster and its steps, in their order."""
    rows = [pytest.param(kind, name, step, id=f"{name}-{getattr(step, 'name', None) or step.__name__}")
            for name, (kind, steps) in told.items() for step in steps]
    return pytest.mark.parametrize("kind, story_name, step", rows, indirect=["kind"], scope="module")


@pytest.fixture(scope="module")
def story_name():
    return ""


@pytest.fixture(scope="module")
def kind(request):
    """That which the story or the file's marker `cluster` names."""
    return getattr(request, "param", None) or request.node.get_closest_marker("cluster").args[0]


class Stand(ExitStack):
    """The next file or story goes on with the same cluster, unless that is hurt or its inventory was changed."""

    kind = cluster = inventory = None

    def cluster_of(self, kind, keep):
        if kind is not self.kind or not kind.make or self.cluster.hurt or self.inventory != built.digest(self.cluster.inventory):
            self.kind = None
            self.close()
            self.cluster = self.enter_context(kinds.standing(kind, keep))
            self.kind, self.inventory = kind, built.digest(self.cluster.inventory)
        self.cluster.is_lightly_used = True
        return self.cluster


@pytest.fixture(scope="session")
def stand():
    with Stand() as made:
        yield made


@pytest.fixture(scope="module")
def cluster(request, stand, kind, story_name):
    """It depends on the story so that it ends with it."""
    request.config.stash[STANDING] = stand.cluster_of(kind, request.config.getoption("--keep"))
    yield stand.cluster
    del request.config.stash[STANDING]


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    if names := config.getoption("--story"):
        items[:] = [item for item in items if not hasattr(item, "callspec")
                    or item.callspec.params.get("story_name", names[0]) in names]


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item):
    """Keeps the hosts' journals of a failure at once, because the next test may restore the snapshot."""
    report = (yield).get_result()
    if report.passed and report.when == "call" and STANDING in item.config.stash:
        item.config.stash[STANDING].show_kind()
    if report.failed and not item.stash.get(FAILED, False):
        item.stash[FAILED] = True
        if standing := item.config.stash.get(STANDING, None):
            standing.hurt = True
            print(f"\n{report.longreprtext}", flush=True)
            lab.keep_logs(standing, re.sub(r"\W+", "_", item.name))


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item):
    phases.seconds.clear()
    begun = time.monotonic()
    with phases.phase("the test's own"):
        yield
    if len(phases.seconds) == 1 and STANDING not in item.config.stash:
        return
    all_seconds.update(phases.seconds)
    row = {"test": item.nodeid, "system": CHOSEN, "stack": STACK, "failed": item.stash.get(FAILED, False),
           "seconds": round(time.monotonic() - begun), "phases": rounded(phases.seconds)}
    print(f"\n{'FAIL' if row['failed'] else 'done'}  {item.name} ({row['seconds']} s: {in_words(phases.seconds)})", flush=True)
    SECONDS.parent.mkdir(exist_ok=True)
    with SECONDS.open("a", encoding="utf-8") as record:
        print(json.dumps(row), file=record)


def pytest_terminal_summary(terminalreporter):
    for name in sorted(set(shown.ALL)):
        terminalreporter.write_line(f"shown: {name}")
    if all_seconds:
        terminalreporter.write_line(f"seconds: {in_words(all_seconds)}")


def rounded(seconds):
    return {name: round(spent) for name, spent in seconds.most_common() if spent >= 0.5}


def in_words(seconds):
    return ", ".join(f"{name} {spent}" for name, spent in rounded(seconds).items())
