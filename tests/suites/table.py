"""The suites of suites.toml."""
import tomllib
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Suite:
    name: str
    ring: str  # "commit" or "release"
    about: str
    run: str
    minutes: int
    needs: tuple[str, ...] = ()
    shows: tuple[str, ...] = ()
    early: bool = False
    program: str = ""  # without it the suite is skipped


Table = dict[str, Suite]


def load(root: Path) -> Table:
    rings = tomllib.loads((root / "tests/suites/suites.toml").read_text("utf-8"))
    return {name: Suite(name, ring, **{key: tuple(value) if isinstance(value, list) else value for key, value in row.items()
                                       if key != "platforms"})
            for ring, rows in rings.items() for name, row in rows.items()}


def with_needs(table: Table, suites: Iterable[Suite]) -> list[Suite]:
    """Each suite once, after those that it needs."""
    return list(dict.fromkeys(each for suite in suites for each in (*(table[name] for name in suite.needs), suite)))
