"""What the tests have really run on real servers. The runner compares it with the suite's `shows`."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile
from pathlib import PurePath

ALL: list[str] = []
PROGRAMS = ("pgmahout", "ansible-playbook", "vagrant")


def note_success(argv: Sequence[str]) -> None:
    """As "pgmahout site switchover", "add_node.yml" or "vagrant up". A dry run shows nothing."""
    names = [PurePath(word).name for word in argv]
    at = next((number for number, name in enumerate(names) if name in PROGRAMS), None)
    if at is None or {"--dry-run", "--check", "--help"} & set(argv):
        return
    if names[at] == "ansible-playbook":
        ALL.extend(name for name in names[at:] if name.endswith(".yml") and name != "hosts.yml")
    else:
        ALL.append(" ".join(takewhile(lambda name: not name.startswith("-"), names[at:at + 3])))


def note_cluster(description: dict) -> None:
    """By the names of docs/platforms.md."""
    nodes, entrance = description["nodes"], description.get("entrance", {})
    kinds = {"Pgpool-II": description["stack"] == "pgpool",
             "Patroni": description["stack"] == "patroni",
             "two nodes": len(nodes) == 2,
             "four nodes or more": len(nodes) > 3,
             "a witness": any(node.get("witness") for node in nodes),
             "special standbys": any(node.keys() & {"never_promote", "no_reads", "delay_seconds"} for node in nodes),
             "no HAProxy": "proxy" not in description,
             "a hook": entrance.get("hook"),
             "a load balancer": entrance.get("address") and not entrance.get("hook"),
             "a list of hosts": not description["vip"] and not entrance.get("address"),
             "a second site": "other_site" in description,
             "an adopted server": description.get("adopt")}
    ALL.extend(name for name, holds in kinds.items() if holds)
