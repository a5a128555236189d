"""Conversations with agents, and a command that has them with agents that only repeat what was recorded."""
import json
import re
import shutil
import subprocess
import sys
from pathlib import Path
from textwrap import indent
from typing import Any

from .inventories import FORMER_DEFAULTS

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "commands"))

import standins  # noqa: E402

Talk = dict[str, Any]  # the node, its request, the lines of its answer, and whether a person's command asked
Outcome = dict[str, Any]  # how a command ended, what it printed, and the operations that it asked for

# Addresses of the network that tests/clone makes; standins.Cluster leads them to its own door.
INVENTORY = "all:\n  vars:\n" + indent(FORMER_DEFAULTS.read_text("utf-8").removeprefix("---\n"), "    ") + """postgres:
  vars:
    ansible_user: nobody
    pgmahout_network: 10.97.0.0/24
    pgmahout_vip: 10.97.0.99
    pgmahout_vip_interface: eth0
    pgmahout_failover_profile: safe
    pgmahout_postgresql_port: 5433
    pgmahout_postgres_password: super secret
    pgmahout_replication_password: repl:secret
    pgmahout_pgpool_password: pgpool-secret-1
    pgmahout_pcp_password: pcp-secret-12
    pgmahout_watchdog_key: abcdef123456
    pgmahout_password_key: abcdef123456
  hosts:
    Node-1.example: {ansible_host: 10.97.0.1, pgmahout_role: primary}
    Node-2.example: {ansible_host: 10.97.0.2}
    Node-3.example: {ansible_host: 10.97.0.3}
"""
NODES = re.findall(r"^    (\S+): \{", INVENTORY, re.M)


def _printed(text: str) -> Any:
    try:
        return json.loads(text)
    except json.JSONDecodeError:
        return text.splitlines()


def converse(pgmahout: Path, words: list[str], talks: list[Talk], folder: Path) -> Outcome:
    """Runs the command where each node repeats, in order, what it answered to a person's command. `folder` is made."""
    agent = Path(__file__).with_name("repeating_agent.py")
    cluster = standins.Cluster(folder, INVENTORY, f"/usr/bin/python3 -E -S {agent}")
    told = {node: [talk for talk in talks if talk["node"] == node and talk["by_a_person"]] for node in NODES}
    (folder / "told.json").write_text(json.dumps(told), encoding="utf-8")
    shutil.copy(max(FORMER_DEFAULTS.parent.glob("*/surface/protocol.json")), folder)
    try:
        done = subprocess.run([pgmahout, words[0], "-i", cluster.inventory, *words[1:]], capture_output=True, text=True,
                              check=False, stdin=subprocess.DEVNULL, timeout=120)
    finally:
        orders = cluster.end()
    return {"exit_code": done.returncode, "printed": _printed(done.stdout), "said": done.stderr.splitlines(),
            "asked": sorted(set(orders.splitlines()))}
