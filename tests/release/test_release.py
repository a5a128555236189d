"""Today's pgmahout keeps the promises of the last release, and reads what each release wrote. README.md says what to do when it fails."""
import json
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from releaselib import conversations, facts, inventories, lone, programs, shapes, stored, surface
from releaselib.likeness import differences

pytestmark = pytest.mark.apart
HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
RELEASES = (HERE / "commits").read_text("ascii").split()[::2]
LAST = HERE / RELEASES[-1]
PLAYS = stored.plays(LAST / "stored/plays")
each_release = pytest.mark.parametrize("release", RELEASES)


def failures(verdicts):
    found = list(verdicts)
    assert found, "nothing is recorded"
    return [f"{name}: {wrong}" for name, wrong in found if wrong]


@pytest.mark.parametrize("part", surface.PARTS)
def test_recorded_facts_hold(build, part):
    assert not failures(facts.breaks(facts.load(LAST / f"surface/{part}.json"), surface.PARTS[part](ROOT, build)))


def test_nodes_take_every_lasting_request(build):
    """Their description is still that of the release."""
    assert not failures((operation, programs.complaint(build / "tools/node", LAST / "stored/cluster.json", operation, fact["fields"]))
                        for operation, fact in facts.load(LAST / "surface/protocol.json").items())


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


@pytest.mark.parametrize("release", RELEASES[-1:])
def test_node_answers_the_lasting_requests_and_refuses_the_others(machine, before):
    def complaint(request):
        shape = shapes.shape(request["operation"], stored.answers(PLAYS, request["operation"]))
        return machine.complaint(request, before["kinds"][lone.name_of(request)], shape)

    machine.machine.run("sh", "-c", "rm -rf /var/lib/pgmahout/*")
    machine.machine.run("/usr/bin/systemctl", "start", lone.lan.UNIT)
    assert not failures((lone.name_of(request), complaint(request)) for request in stored.requests(PLAYS))
    assert "run site.yml" in machine.ask({"operation": "reload"})["error"]["what"]


def test_commands_talk_to_the_nodes_of_the_release(pgmahout, memory):
    with ThreadPoolExecutor(3) as crew:  # most of them wait
        talks = [(line, crew.submit(play.complaint, pgmahout, number, memory / f"{name}-{number}"))
                 for name, play in PLAYS.items() for number, line in enumerate(play.lines)]
    assert not failures((line, wrong.result()) for line, wrong in talks)


@pytest.mark.parametrize("line", ("reload --yes", "history", "verify"))
def test_other_commands_ask_for_site_yml(pgmahout, memory, line):
    ended = conversations.converse(pgmahout, line.split(), PLAYS["status"].talks, memory / line.split()[0])
    said = " ".join(" ".join([*ended["printed"], *ended["said"]]).split())
    assert ended["exit_code"] and "another version of pgmahout: run site.yml" in said, said
