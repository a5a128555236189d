"""The interface of a node's programs: arguments from Pgpool-II and systemd, requests from other nodes.

They run under the name of an unknown node, so each parses its input and then exits.
"""
import json
import re
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from .commands import said
from .facts import Facts
from .installed import INVENTORY

USAGE = 2
MOST = 12
NOBODY = "there is no node nobody"
CALLED = ("failover", "follow_primary", "escalation", "de_escalation", "recovery_1st_stage", "pgpool_remote_start", "guard")


def describe(pgmahout: Path, folder: Path) -> Path:
    """A cluster's description as nodes have it."""
    (folder / "hosts.yml").write_text(INVENTORY, encoding="utf-8")
    description = folder / "cluster.json"
    description.write_text(said(pgmahout, "inventory", "-i", folder / "hosts.yml"), encoding="utf-8")
    return description


def programs(build: Path) -> Facts:
    """How many arguments each of them needs at least."""
    with tempfile.TemporaryDirectory() as folder:
        options = ["--cluster", describe(build / "tools/pgmahout", Path(folder)), "--node", "nobody"]

        def is_enough(program: str, count: int) -> bool:
            done = subprocess.run([build / "tools" / program, *options, *["0"] * count], capture_output=True, check=False,
                                  stdin=subprocess.DEVNULL, timeout=60)
            return done.returncode != USAGE

        return {program: {"least": next(count for count in range(MOST + 1) if is_enough(program, count))}
                for program in CALLED}


def complaint(node: Path, description: Path, operation: str, fields: list[str]) -> str:
    """Why an agent does not take a request with these fields; empty when it does."""
    request = {"version": 1, "operation": operation, **dict.fromkeys(fields, "")}
    done = subprocess.run([node, "--cluster", description, "--node", "nobody"], input=json.dumps(request), text=True,
                          capture_output=True, check=False, timeout=60)
    what = str(json.loads(done.stdout)["error"]["what"])
    return "" if what.startswith(NOBODY) else what


def _taken(node: Path, description: Path, operation: str, words: list[str]) -> Iterator[str]:
    """Those of the words that are fields of the operation: it names one that is not, each time."""
    left = list(words)
    while wrong := complaint(node, description, operation, left):
        left.remove(wrong.split('"')[1])
    yield from left


def protocol(checkout: Path, build: Path) -> Facts:
    """Each lasting operation of the agent with its fields, found by trying every word of their table and of the typed messages."""
    text = (checkout / "tools/node/agent/operation.cpp").read_text(encoding="utf-8")
    sources = "".join(file.read_text(encoding="utf-8") for file in checkout.glob("tools/**/*.?pp"))
    words = sorted({*re.findall(r'"([a-z][a-z_-]+)"', text), *re.findall(r'(?:MessageField{|kOperation = )"([a-z_-]+)"', sources)})
    node = build / "tools/node"
    with tempfile.TemporaryDirectory() as folder:
        description = describe(build / "tools/pgmahout", Path(folder))
        known = [word for word in words if not complaint(node, description, word, [])]
        return {operation: {"fields": list(_taken(node, description, operation, words))} for operation in known}
