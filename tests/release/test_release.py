"""Today's pgmahout keeps the promises of each release, and reads what it wrote. README.md says what to do when it fails."""
import json
import re
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from releaselib import facts, inventories, lone, programs, shapes, stored, surface
from releaselib.likeness import differences

pytestmark = pytest.mark.apart
HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
RELEASES = (HERE / "commits").read_text("ascii").split()[::2]
VERSION = re.search(r"^version: (\S+)", (ROOT / "galaxy.yml").read_text("utf-8"), re.M)[1]
PLAYS = {release: stored.plays(HERE / release / "stored/plays") for release in RELEASES}
LIFTED = facts.load(HERE / "lifted.json")
each_release = pytest.mark.parametrize("release", RELEASES)


def failures(verdicts):
    found = list(verdicts)
    assert found, "nothing is recorded"
    return [f"{name}: {wrong}" for name, wrong in found if wrong]


@pytest.mark.parametrize("part", surface.PARTS)
def test_recorded_facts_hold(build, part):
    today = surface.PARTS[part](ROOT, build)
    for release in RELEASES:
        recorded = facts.load(HERE / release / f"surface/{part}.json")
        promised = {name: fact | LIFTED.get(name, {}) for name, fact in recorded.items()}
        assert not failures(facts.breaks(promised, today)), release


@each_release
def test_nodes_take_every_request(build, release):
    """Their description is still that of the release."""
    assert not failures(
        (operation, programs.complaint(build / "tools/node", HERE / release / "stored/cluster.json", operation, fact["fields"]))
        for operation, fact in facts.load(HERE / release / "surface/protocol.json").items())


@each_release
def test_inventories_describe_the_same_clusters(pgmahout, release):
    assert not failures(inventories.complaints(pgmahout, HERE / release / "stored/inventories"))


@pytest.fixture(scope="module")
def machine(build, memory):
    """A node of today."""
    return lone.Lone(build, memory / "lone", HERE / RELEASES[0] / "stored/cluster.json")


@pytest.fixture
def before(machine, release):
    """What the release's own node said. The machine gets that release's description."""
    machine.describe(HERE / release / "stored/cluster.json")
    return json.loads((HERE / release / "stored/lone.json").read_text(encoding="utf-8"))


@each_release
def test_node_reads_the_records(machine, before, release):
    assert not failures((name, "; ".join(differences(told, machine.reads(HERE / release / "stored/records" / name))))
                        for name, told in before["records"].items())


@each_release
@pytest.mark.usefixtures("before")
def test_units_of_the_release_start_the_guards(machine):
    assert machine.guards() == {"watch": True, "heal": True}


@each_release
def test_node_answers_the_commands_of_the_release(machine, before, release):
    def complaint(request):
        shape = shapes.shape(request["operation"], stored.answers(PLAYS[release], request["operation"]))
        return machine.complaint(request, before["kinds"][lone.name_of(request)], shape)

    # The history was recorded with a running server, and other requests stop it.
    machine.machine.run("sh", "-c", "rm -rf /var/lib/pgmahout/*")
    machine.machine.run("/usr/bin/systemctl", "start", lone.lan.UNIT)
    requests = sorted(stored.requests(PLAYS[release]), key=lambda request: request["operation"] != "history")
    assert not failures((lone.name_of(request), complaint(request)) for request in requests)


@each_release
def test_commands_talk_to_the_nodes_of_the_release(pgmahout, memory, release):
    with ThreadPoolExecutor(3) as crew:  # most of them wait
        talks = [(line, crew.submit(play.complaint, pgmahout, number, memory / f"{release}-{name}-{number}", release != VERSION))
                 for name, play in PLAYS[release].items() for number, line in enumerate(play.lines)]
    assert not failures((line, wrong.result()) for line, wrong in talks)
