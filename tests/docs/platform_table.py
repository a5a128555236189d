"""Prints the table of platforms for docs/platforms.md, from the suites and their records."""
import json
import tomllib
from pathlib import Path

SUITES = Path(__file__).resolve().parents[1] / "suites"
COLUMNS = {"nodes": "nodes", "source": "packages", "postgresql": "PostgreSQL", "manager": "manager",
           "ansible": "ansible-core", "also": "also"}


def last_run(name, row):
    if {"commit", "release"} & set(row.get("rings", ())):
        return "with each commit" if "commit" in row["rings"] else "with each release"
    record = SUITES / f"records/{name}.json"
    if not record.exists():
        return "never run"
    return "passed" if json.loads(record.read_text("utf-8"))["passed"] else "failed"


def platforms():
    suites = tomllib.loads((SUITES / "suites.toml").read_text("utf-8"))["suite"]
    found = [dict(row["platform"], suite=name, last_run=last_run(name, row)) for name, row in suites.items() if "platform" in row]
    return sorted(found, key=lambda each: each["nodes"])


def table():
    rows = [[*COLUMNS.values(), "suite", "last run"]]
    rows += [[*(each.get(key, "") for key in COLUMNS), f"`{each['suite']}`", each["last_run"]] for each in platforms()]
    lines = [f"| {' | '.join(row)} |" for row in rows]
    return "\n".join([lines[0], "|---" * len(rows[0]) + "|", *lines[1:]]) + "\n"


if __name__ == "__main__":
    print(table(), end="")
