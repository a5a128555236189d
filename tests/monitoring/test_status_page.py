"""Opens the page of the cluster in a real browser and reads what a person would.

`pgmahout status --html` writes it where no node answers; then it gets the status of a healthy cluster and of
broken ones. Each has to say in its first words how the cluster is, and nothing may stand out of the window of a phone.
The pictures are kept in build/test-logs.
"""
import json
import re
import socket
import subprocess
import tempfile
import time
import urllib.request
from contextlib import suppress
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
    "silent": (None, ("Clients cannot write", "unreachable", "Runbook")),  # as it was written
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
    "following": (status(node("db1"), node("db2"), primary=None, site={"role": "follows", "behind_ms": 1500, "behind_bytes": 5 << 30}),
                  ("All is well", "This site follows the other", "behind the other site", "1.5 s, 5.0 GB")),
    "followed": (status(node("db1", "primary", "writable"), node("db2"), site={"role": "leads", "behind_ms": None, "behind_bytes": None}),
                 ("The primary is db1.", "the other site is behind by", "unknown")),
    "broken": (status(node("db1", "none", "not answering"), node("db2"), primary=None,
                      findings=(finding("critical", "nobody is <b>primary</b>"),)),
               ("Clients cannot write", "nobody is <b>primary</b>", "not answering")),
}


def document_of(address: str, width: int, picture: str) -> str:
    browser = ["chromium", "--headless", "--no-sandbox", "--disable-gpu", "--hide-scrollbars",
               f"--window-size={width},1200", "--virtual-time-budget=2000"]
    with tempfile.TemporaryDirectory() as profile:
        words = [*browser, f"--user-data-dir={profile}"]
        if picture:
            subprocess.run([*words, f"--screenshot={PICTURES / picture}", address], capture_output=True, timeout=90)
        return subprocess.run([*words, "--dump-dom", address], capture_output=True, text=True, timeout=90).stdout


def text_of(address: str, width: int, picture: str) -> tuple[str, list[int]]:
    """What it shows, and how wide it is in which window."""
    shown = document_of(address, width, picture)
    body = re.search(r'<(?:main id="page"|article id="runbook")>(.*?)</(?:main|article)>', shown, re.S)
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
    text, (needed, there) = text_of(file.as_uri(), width, f"status-{name}.png" if width == WIDE else "")
    assert not [words for words in wanted if words not in text], text.split()
    assert needed <= there


@pytest.mark.parametrize("name, wanted, unwanted", [("diskfull", "Less than 3 % of a disk", "CommitsLost"),
                                                    ("recover-commits-that-were-set-aside", "(manual: backup.md)", "apt-get"),
                                                    ("runbooks", "TwoPrimaries", "Clients notice")])
def test_a_link_opens_its_runbook_alone(page, tmp_path, name, wanted, unwanted):
    file = tmp_path / "page.html"
    file.write_text(page.replace("</body>", MEASURE), encoding="utf-8")
    text, (needed, there) = text_of(f"{file.as_uri()}#{name}", NARROW, f"runbook-{name}.png")
    assert wanted in text and unwanted not in text and "Clients cannot write" not in text
    assert needed <= there


def test_findings_lead_to_runbooks_that_exist(page):
    links = dict(re.findall(r'"(\w+\.\w+)": "(\w+)"', re.search(r"runbookOfFinding = \{.*?\}", page, re.S)[0]))
    checks = (ROOT / "docs/checks.md").read_text("utf-8")
    assert links and all(f"| `{finding}` |" in checks and f'<h2 id="{runbook}">' in page for finding, runbook in links.items())


def a_day(now):
    """In OpenMetrics. The primary has changed twice, and db3 was away for an hour."""
    changes = ((now - 30 * 3600, "db3"), (now - 18 * 3600, "db1"), (now - 6 * 3600, "db2"))
    lines = []
    for at in range(now - 26 * 3600, now + 1, 60):
        since, primary = max(change for change in changes if change[0] <= at)
        for name in ("db1", "db2", "db3"):
            leads = name == primary
            values = {"up": 1, "pgmahout_node_primary": int(leads), "pgmahout_server_answers": 1, "pgmahout_node_streaming": int(not leads),
                      "pgmahout_connections": 40 + at // 3600 % 9 if leads else 5, "pgmahout_connections_limit": 100,
                      "pgmahout_disk_free_ratio": 0.4 + (now - at) / 1e6, "pg_stat_database_xact_commit": (at - since) * (200 if leads else 2)}
            values |= {"pgmahout_last_change_timestamp_seconds": since} if leads else {
                "pgmahout_replication_lag_bytes": 5 << 30 if at == now - 10 * 3600 - 120 else 0}
            values |= {"pgmahout_site_follows": 0, "pgmahout_site_behind_seconds": 7, "pgmahout_site_behind_bytes": 3 << 30} if leads else {}
            for metric, value in values.items():
                change = f',from="another",to="{name}"' if "change" in metric else ""
                if name != "db3" or not 2 * 3600 < now - at < 3 * 3600:
                    lines.append(f'{metric}{{job="pgmahout",cluster="zoo",node="{name}"{change}}} {value} {at}\n')
    return "".join(lines) + "# EOF\n"


def test_charts_show_the_last_day(page, tmp_path):
    """A real Prometheus serves the page. The lag had its peak for one minute."""
    (tmp_path / "index.html").write_text(re.sub(r'(<script id="given"[^>]*>).*?(</script>)', r"\1null\2", page, 1, re.S), "utf-8")
    (tmp_path / "day").write_text(a_day(int(time.time())), "utf-8")
    (tmp_path / "prometheus.yml").touch()
    subprocess.run(["promtool", "tsdb", "create-blocks-from", "openmetrics", "day", "data"], cwd=tmp_path, check=True, capture_output=True)
    with socket.create_server(("127.0.0.1", 0)) as free:
        place = f"127.0.0.1:{free.getsockname()[1]}"
    with subprocess.Popen(["prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data", f"--web.listen-address={place}",
                           "--web.user-assets=."], cwd=tmp_path) as server:
        try:
            for _ in range(600):
                with suppress(OSError), urllib.request.urlopen(f"http://{place}/-/ready", timeout=5):
                    break
                time.sleep(0.1)
            shown = document_of(f"http://{place}/user/", WIDE, "status-day.png").partition("<template")[0]
        finally:
            server.terminate()
    assert re.findall(r'class="graph">([^<]*)<span class="faint">([^<]*)', shown) == [
        ("Replication lag", ", at most 5.0 GB"), ("Commits per second", ", at most 200"), ("Connections", ", at most 48"),
        ("Disk in use", ", at most 60 %")]
    assert [round(float(x)) for x in re.findall(r'class="change" d="M([\d.]+)', shown)] == [75, 225] * 4
    assert "7.0 s, 3.0 GB" in shown
    assert re.findall(r"(\w+) became primary", shown) == ["db1", "db2"]
    assert re.findall(r'<path class="node2" d="([^"]*)', shown)[-1].count("M") == 2
