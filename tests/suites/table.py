"""The suites of suites.toml."""
import tomllib
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Suite:
    name: str
    about: str
    run: str
    minutes: int
    whole: str = ""  # the name of all parts together
    needs: tuple[str, ...] = ()
    rings: tuple[str, ...] = ()
    own: tuple[str, ...] = ()
    reads: tuple[str, ...] = ()
    early: bool = False
    program: str = ""  # without it the suite is skipped

    @property
    def judges_a_release(self) -> bool:
        """The others rotate."""
        return bool({"commit", "release"} & set(self.rings))


Table = dict[str, Suite]


def _parts(name: str, row: dict, groups: dict[str, list[str]]) -> Iterator[Suite]:
    fields = {key: tuple(value) if isinstance(value, list) else value for key, value in row.items()}
    fields["reads"] = tuple(path for group in row.get("reads", ()) for path in groups[group])
    fields.pop("platform", None)  # for the manual
    parts = fields.pop("parts", ())
    if not parts:
        yield Suite(name, **fields)
    numbered = isinstance(parts, int)
    for part in range(1, parts + 1) if numbered else parts:
        run = row["run"].replace("{part}", f"{part}/{parts}" if numbered else part)
        yield Suite(f"{name}-{part}", **fields | {"whole": name, "run": run})


def load(root: Path) -> Table:
    data = tomllib.loads((root / "tests/suites/suites.toml").read_text("utf-8"))
    return {suite.name: suite for name, row in data["suite"].items() for suite in _parts(name, row, data["reads"])}


def with_needs(table: Table, suites: Iterable[Suite]) -> list[Suite]:
    """Each suite once, after those that it needs."""
    return list(dict.fromkeys(each for suite in suites for each in (*(table[name] for name in suite.needs), suite)))
