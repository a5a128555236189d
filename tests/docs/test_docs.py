"""The generated pages are what the tables say today, and every link leads somewhere."""
import json
import re
import subprocess
from pathlib import Path

import pytest

import platform_table
import recording

ROOT = Path(__file__).resolve().parents[2]
PAGES = subprocess.run(["git", "ls-files", "*.md"], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()
APP = {"pgmahout_users": [{"name": "app", "password": "x"}], "pgmahout_databases": [{"name": "app", "owner": "app"}]}


def said(*words):
    return subprocess.run(words, stdout=subprocess.PIPE, text=True, check=True).stdout


@pytest.mark.parametrize("page, words", (("settings", "settings --markdown"), ("checks", "checks")))
def test_generated_page(pgmahout, page, words):
    assert (ROOT / f"docs/{page}.md").read_text("utf-8") == said(pgmahout, *words.split())


def test_exit_codes(pgmahout):
    assert said(pgmahout, "exit-codes") in (ROOT / "docs/troubleshooting.md").read_text("utf-8")


def test_connection_strings(pgmahout):
    printed = said(pgmahout, "status", "--connect", "-i", ROOT / "inventories/lab", "-e", json.dumps(APP))
    assert f"$ pgmahout status --connect\n{printed}```" in (ROOT / "docs/connecting.md").read_text("utf-8")


def test_recording():
    assert (ROOT / "docs/tutorial.svg").read_text("utf-8") == recording.recording()


def test_table_of_platforms():
    assert f"\n\n{platform_table.table()}" in (ROOT / "docs/platforms.md").read_text("utf-8")


@pytest.mark.parametrize("stack", ("pgpool", "patroni"))
def test_init_cautions_unless_a_suite_has_it(pgmahout, here, stack):
    systems = re.search(r"--system TEXT:\{(.*?)\}", said(pgmahout, "init", "--help"))[1].split(",")
    written = set()
    for system in systems:
        made = json.loads(said(pgmahout, "init", here / system, "--system", system, "--stack", stack, "--json",
                               "--nodes", "a=10.0.0.1,b=10.0.0.2,c=10.0.0.3", "--vip", "10.0.0.9"))
        if not re.search("untested|experimental", " ".join(made["warnings"])):
            facts = here / f"{system}.json"
            facts.write_text(json.dumps(dict.fromkeys("abc", {"description": f"system debian {system.removeprefix('debian')}"})))
            cluster = json.loads(said(pgmahout, "inventory", "-i", here / system, "--facts", facts, "--vault-password-file",
                                      here / system / ".vault-password"))
            assert cluster["repository"] == "distribution" and int(cluster["postgresql"]["version"]) == int(made["postgresql_version"])
            written.add((system, str(made["postgresql_version"]), *([cluster["pgpool"]["version"]] if stack == "pgpool" else [])))
    passed = {(each["nodes"].replace("testing", "14").replace(" ", "").lower(), each["postgresql"],
               *re.findall(r"Pgpool-II (.*)", each["manager"])) for each in platform_table.platforms()
              if each["source"] == "its own" and each["manager"].lower().startswith(stack)}
    assert written == passed


def leads_somewhere(page, link):
    name, _, anchor = link.partition("#")
    target = page.parent / name if name else page
    if not anchor or not target.exists():
        return target.exists()
    headings = re.findall(r"^#+ (.*)", target.read_text("utf-8"), re.M)
    return anchor in [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings]


def test_links():
    links = [(page, link) for page in PAGES for link in re.findall(r"\]\((?!https?:)([^) ]+)\)", (ROOT / page).read_text("utf-8"))]
    assert links and not [(page, link) for page, link in links if not leads_somewhere(ROOT / page, link)]
