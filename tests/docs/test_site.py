"""MkDocs builds the manual. Its Markdown and its anchors differ from a code host's, so the result is checked too."""
import json
import re
import subprocess
from html import unescape
from pathlib import Path
from urllib.parse import unquote

import pytest

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    directory = tmp_path_factory.mktemp("manual")
    subprocess.run(["mkdocs", "build", "--site-dir", directory], cwd=ROOT, check=True)
    return directory


def test_every_page_is_in_the_navigation(site):
    listed = set(re.findall(r'<a href="([\w-]+)\.html" class="md-nav__link', (site / "index.html").read_text("utf-8")))
    assert sorted(listed) == sorted(page.stem for page in (ROOT / "docs").glob("*.md"))


def test_every_link_leads_somewhere_within_the_site(site):
    pages = {page.name: page.read_text("utf-8") for page in site.glob("*.html") if page.name != "404.html"}
    broken = set()
    for name, text in pages.items():
        for link in re.findall(r'<(?:a|img|script|link) [^>]*?(?:href|src)="([^"]*)"', text):
            file, _, anchor = unquote(unescape(link)).partition("#")
            if "://" not in link and (not (site / file).exists() or anchor and f'id="{anchor}"' not in pages[file or name]):
                broken.add((name, link))
    assert len(pages) > 25 and not broken


def test_no_list_or_table_has_become_a_paragraph(site):
    paragraphs = [(page.name, text) for page in site.glob("*.html") for text in re.findall(r"<p>(.*?)</p>", page.read_text("utf-8"), re.S)]
    assert not [(name, text[:200]) for name, text in paragraphs if re.search(r"^ *(- |\d\. |\| |```)", text, re.M)]


@pytest.mark.parametrize("words", ["split brain", "PITR", "RPO", "RTO", "endpoint", "maintenance", "disaster recovery", "replication lag",
                                   "wraparound", "rolling update", "password"])
def test_the_search_knows_the_words_of_the_field(site, words):
    index = json.loads((site / "search/search_index.json").read_text("utf-8"))
    assert any(words.lower() in " ".join(entry["text"].split()).lower() for entry in index["docs"])
