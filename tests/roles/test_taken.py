"""A node takes new password files when its server has the passwords; Pgpool-II's checks stand still until then."""
import os
import subprocess
import time
from pathlib import Path

import pytest

SCRIPT = Path(__file__).resolve().parents[2] / "roles/passwords/files/take_passwords"
# As Pgpool-II: a check that ends is replaced, and all hear of new configuration.
MAIN = """
set -m
begin() {
  (exec -a 'pgpool: health check process(0)' bash -c 'trap : HUP; while :; do read -rt 1 <>main.pipe; done') &
  check=$!
  echo "$check" >>checks
}
trap 'kill -HUP "$check"' HUP
trap 'kill -KILL "$check"; exit' TERM
begin
while :; do wait "$check"; kill -0 "$check" 2>/dev/null || begin; done
"""
SYSTEMCTL = """#!/bin/sh
main=$(cat "${0%/*}/main")
case $* in
  show*) echo "$main" ;;
  "reload pgpool") kill -HUP "$main" ;;
  "is-active --quiet pooler") [ -e "${0%/*}/pooler" ] ;;
  "reload pooler") cp "${0%/*}/pool_passwd" "${0%/*}/pooler" ;;
esac
"""
LINES = "port = 1\nhealth_check_password = '{0}'\nsr_check_period = 1\nsr_check_password = '{0}'\n"


def _until(truth) -> bool:
    end = time.monotonic() + 60
    while not (true := truth()) and time.monotonic() < end:
        time.sleep(0.02)
    return true


class Node:
    """Its files, its Pgpool-II, and the script at work."""

    def __init__(self, here: Path) -> None:
        self.here, self.new = here, here / "new"
        places = {"pool_passwd": "old", "pgpool.conf": LINES.format("old"), "known": "old", "systemctl": SYSTEMCTL}
        for name, text in places.items():
            (here / name).write_text(text, "utf-8")
        (here / "systemctl").chmod(0o755)
        laid = Path(f"{self.new}/root{here}")
        laid.mkdir(parents=True)
        (laid / "pool_passwd").write_text("new", "utf-8")
        (self.new / ".checks").write_text("\n".join(LINES.format("new").splitlines()[1::2]) + "\n", "utf-8")
        os.mkfifo(here / "main.pipe")  # nothing ever comes by it
        here.chmod(0o755)  # the server's user reads "known"
        self.main = subprocess.Popen(["bash", "-c", MAIN], cwd=here, stderr=subprocess.DEVNULL)
        (here / "main").write_text(str(self.main.pid), "utf-8")
        path = dict(os.environ, PATH=f"{here}:{os.environ['PATH']}")
        _until((here / "checks").exists)
        self.script = subprocess.Popen(["sh", SCRIPT, "old", self.new, "pgpool", here / "pgpool.conf", "pooler",
                                        "cat", here / "known"], cwd=here, env=path)

    def state(self) -> str:
        """Of the check that was begun last."""
        check = (self.here / "checks").read_text("utf-8").split()[-1]
        return Path(f"/proc/{check}/stat").read_text("utf-8").rsplit(") ", 1)[1][0]

    def files(self) -> list[str]:
        return [(self.here / name).read_text("utf-8") for name in ("pool_passwd", "pgpool.conf")]


@pytest.fixture
def node(here):
    made = Node(here)
    yield made
    made.script.kill()
    made.main.terminate()
    made.main.wait(60)


def test_new_passwords_are_taken(node):
    assert _until(lambda: node.state() == "T"), "a check goes on with the old password"
    (node.here / "known").unlink()  # the server does not answer
    time.sleep(1)
    assert node.files() == ["old", LINES.format("old")]
    (node.here / "known").write_text("new", "utf-8")
    assert node.script.wait(60) == 0
    assert node.files() == ["new", LINES.format("new")]
    assert _until(lambda: len((node.here / "checks").read_text("utf-8").split()) == 2 and node.state() == "S")
    assert not node.new.exists()
    assert not (node.here / "pooler").exists(), "a PgBouncer that does not run was reloaded"


def test_pgbouncer_is_reloaded_once_the_files_are_new(node):
    (node.here / "pooler").write_text("old", "utf-8")
    (node.here / "known").write_text("new", "utf-8")
    assert node.script.wait(60) == 0
    assert (node.here / "pooler").read_text("utf-8") == "new"


def test_taking_them_is_cut_off(node):
    _until(lambda: node.state() == "T")
    node.script.terminate()
    node.script.wait(60)
    assert _until(lambda: node.state() == "S"), "the check stands still for ever"
    assert node.files() == ["old", LINES.format("old")] and not node.new.exists()
