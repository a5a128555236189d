"""Opens the page of the cluster in a real browser and reads what a person would.

`pgmahout status --html` writes it where no node answers; then it gets the status of a healthy cluster and of
broken ones. Each has to say in its first words how the cluster is, and nothing may stand out of the window of a phone.
The pictures are kept in build/test-logs.
"""
import json
import re
import subprocess
import tempfile
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PICTURES = ROOT / "build/test-logs"
NO_ANSWER = 7
WIDE, NARROW = 1100, 500  # no window of Chromium is narrower than that
# 192.0.2.0/24 is reserved for documentation (RFC 5737).
INVENTORY = {"postgres": {"hosts": {f"n{n}": {"ansible_host": f"192.0.2.{n}"} for n in (1, 2, 3)},
                          "vars": {"pgmahout_network": "192.0.2.0/24", "pgmahout_vip": "192.0.2.9",
                                   "pgmahout_allow_weak_passwords": True,
                                   **{f"pgmahout_{name}": "a-secret-of-the-test" for name in (
                                       "postgres_password", "replication_password", "pgpool_password",
                                       "password_key")}, "pgmahout_watchdog_key": "asecretofthetest"}}}
MEASURE = """<script>addEventListener("load", () => setTimeout(() => {
  const told = document.createElement("pre"); told.id = "measured"; const root = document.documentElement;
  told.textContent = JSON.stringify([root.scrollWidth, root.clientWidth]); document.body.append(told); }, 100));
</script></body>"""


def node(name: str, role: str = "standby", state: str = "streaming", **more: object) -> dict:
    return {"name": name, "role": role, "state": state, "lag_bytes": 0 if role == "standby" else None, "lag_ms": 0,
            "sync_state": "quorum", "holds_vip": role == "primary", "watchdog": "member", **more}


def status(*nodes: dict, findings: tuple = (), primary: str | None = "db1", **more: object) -> dict:
    return {"cluster": "zoo", "primary": primary, "vip": {"address": "192.0.2.9", "holder": "db1"}, "last_change": None,
            "last_backup": None, "last_trial": None, "readiness": {"no_failover": None, "no_rejoin": None},
            "nodes": list(nodes), "findings": list(findings), **more}


def finding(severity: str, what: str) -> dict:
    return {"id": "x.y", "severity": severity, "node": "db2", "what": what, "next": "do <this> & that"}


LONG = "a-host-with-quite-a-long-name.of-a-department.example.org"
# The status, and the texts that the page must show.
CASES = {
    "silent": (None, ("Clients cannot write", "silent")),  # as it was written
    "healthy": (status(node("db1", "primary", "writable"), node("db2"), node("db3")),
                ("All is well", "The primary is db1.", "standby, streaming", "up to date", "would work")),
    "lagging": (status(node("db1", "primary", "writable"), node(LONG, lag_bytes=5 << 30, lag_ms=95000),
                       findings=(finding("warning", "it is behind"),),
                       readiness={"no_failover": "db2 rejects us", "no_rejoin": "a stray file"}),
                ("with one warning", "5.0 GB behind", "standby, behind", "do <this> & that",
                 "would not work: db2 rejects us", "would not come back: a stray file")),
    "restored": (status(node("db1", "primary", "writable"), node("db2"), last_change={
        "at": "2026-12-21T01:00:00.000Z", "from": "", "to": "db1", "loss": "certain", "restored_to": '"before-7"'}),
        ("All is well", "last restore", 'to "before-7", on db1')),
    "broken": (status(node("db1", "none", "not answering"), node("db2"), primary=None,
                      findings=(finding("critical", "nobody is <b>primary</b>"),)),
               ("Clients cannot write", "nobody is <b>primary</b>", "not answering")),
}


def text_of(page: Path, width: int, picture: str) -> tuple[str, list[int]]:
    """What it shows, and how wide it is in which window."""
    browser = ["chromium", "--headless", "--no-sandbox", "--disable-gpu", "--hide-scrollbars",
               f"--window-size={width},1200", "--virtual-time-budget=2000"]
    with tempfile.TemporaryDirectory() as profile:
        words = [*browser, f"--user-data-dir={profile}"]
        if picture:
            subprocess.run([*words, f"--screenshot={PICTURES / picture}", page.as_uri()], capture_output=True,
                           timeout=90)
        shown = subprocess.run([*words, "--dump-dom", page.as_uri()], capture_output=True, text=True, timeout=90).stdout
    body = re.search(r'<main id="page">(.*?)</main>', shown, re.S)
    measured = re.search(r'<pre id="measured">(.*?)</pre>', shown)
    text = re.sub(r"<[^>]*>", "\n", body.group(1)) if body else ""
    for mark, letter in (("&lt;", "<"), ("&gt;", ">"), ("&nbsp;", " "), ("&amp;", "&")):
        text = text.replace(mark, letter)
    return text, json.loads(measured.group(1)) if measured else [1, 0]


@pytest.fixture(scope="module")
def page(pgmahout, tmp_path_factory):
    """The page of a cluster of which no node answers."""
    directory = tmp_path_factory.mktemp("page")
    (directory / "hosts.yml").write_text(json.dumps(INVENTORY), encoding="utf-8")
    done = subprocess.run([pgmahout, "status", "-i", directory, "--deadline", "1", "--html", directory / "status.html"],
                          timeout=60, check=False)
    assert done.returncode == NO_ANSWER
    PICTURES.mkdir(parents=True, exist_ok=True)
    return (directory / "status.html").read_text("utf-8")


@pytest.mark.parametrize("width", (WIDE, NARROW))
@pytest.mark.parametrize("name", CASES)
def test_page_says_how_the_cluster_is_and_fits(page, tmp_path, name, width):
    told, wanted = CASES[name]
    given = re.search(r'<script id="given" type="application/json">(.*?)</script>', page, re.S).group(1)
    data = json.dumps({"at": 1800000000, "status": told or json.loads(given)["status"]}).replace("<", "\\u003c")
    file = tmp_path / "page.html"
    file.write_text(page.replace(given, data).replace("</body>", MEASURE), encoding="utf-8")
    text, (needed, there) = text_of(file, width, f"status-{name}.png" if width == WIDE else "")
    assert not [words for words in wanted if words not in text], text.split()
    assert needed <= there
