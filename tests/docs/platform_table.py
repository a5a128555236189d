"""Prints the first rows of the table of platforms for docs/platforms.md, from the suites."""
import tomllib
from pathlib import Path

SUITES = Path(__file__).resolve().parents[1] / "suites/suites.toml"


def platforms():
    rings = tomllib.loads(SUITES.read_text("utf-8")).values()
    return sorted((each for ring in rings for row in ring.values() for each in row.get("platforms", ())), key=lambda each: each["nodes"])


def table():
    rows = (f"| {each['nodes']} with {each['source']} packages: PostgreSQL {each['postgresql']}, {each['manager']}; "
            f"ansible-core {each['ansible']} | supported | {each.get('also', '')} |\n" for each in platforms())
    return "| what | state | notes |\n|---|---|---|\n" + "".join(rows)


if __name__ == "__main__":
    print(table(), end="")
