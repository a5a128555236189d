"""Prints the table of platforms for docs/platforms.md, from the suites."""
import tomllib
from pathlib import Path

SUITES = Path(__file__).resolve().parents[1] / "suites/suites.toml"
COLUMNS = {"nodes": "nodes", "source": "packages", "postgresql": "PostgreSQL", "manager": "manager",
           "ansible": "ansible-core", "also": "also"}


def platforms():
    rings = tomllib.loads(SUITES.read_text("utf-8")).values()
    return sorted((each for ring in rings for row in ring.values() for each in row.get("platforms", ())), key=lambda each: each["nodes"])


def table():
    rows = [list(COLUMNS.values()), *([each.get(key, "") for key in COLUMNS] for each in platforms())]
    lines = [f"| {' | '.join(row)} |" for row in rows]
    return "\n".join([lines[0], "|---" * len(rows[0]) + "|", *lines[1:]]) + "\n"


if __name__ == "__main__":
    print(table(), end="")
