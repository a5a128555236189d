"""The generated pages are what the tables say today, and every link leads somewhere."""
import json
import re
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PAGES = subprocess.run(["git", "ls-files", "*.md"], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()
APP = {"pgmahout_users": [{"name": "app", "password": "x"}], "pgmahout_databases": [{"name": "app", "owner": "app"}]}


def said(*words):
    return subprocess.run(words, stdout=subprocess.PIPE, text=True, check=True).stdout


@pytest.mark.parametrize("page, words", (("settings", "settings --markdown"), ("exit-codes", "exit-codes"), ("checks", "checks")))
def test_generated_page(pgmahout, page, words):
    assert (ROOT / f"docs/{page}.md").read_text("utf-8") == said(pgmahout, *words.split())


def test_connection_strings(pgmahout):
    printed = said(pgmahout, "status", "--connect", "-i", ROOT / "inventories/lab", "-e", json.dumps(APP))
    assert f"$ pgmahout status --connect\n{printed}```" in (ROOT / "docs/connecting.md").read_text("utf-8")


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
