"""The release's data in stored/: conversations, its commands' output after them, and nodes' records."""
import json
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .conversations import Outcome, Talk, converse
from .likeness import differences

TRIES = 3  # a busy machine delays answers, and a command then rightly reports something else


@dataclass
class Play:
    """Commands that ask the same, the conversations, and how each command of the release ended after them."""

    lines: list[str]
    talks: list[Talk]
    outcomes: list[Outcome] = field(default_factory=list)

    def save(self, file: Path) -> None:
        """One conversation a line."""
        talks = ",\n  ".join(json.dumps(talk) for talk in self.talks)
        outcomes = ",\n  ".join(json.dumps(outcome) for outcome in self.outcomes)
        file.write_text(f'{{"lines": {json.dumps(self.lines)},\n "outcomes": [\n  {outcomes}],\n "talks": [\n  {talks}]}}\n',
                        encoding="utf-8")

    def perform(self, pgmahout: Path, folder: Path) -> None:
        """Notes how the commands of the release end. `folder` is made."""
        folder.mkdir()
        self.outcomes = [converse(pgmahout, line.split(), self.talks, folder / str(number))
                         for number, line in enumerate(self.lines)]

    def complaint(self, pgmahout: Path, number: int, folder: Path) -> str:
        """How today's output and exit code differ after the same conversations; empty if they match."""
        before, wrong = self.outcomes[number], ""
        for attempt in range(TRIES):
            now = converse(pgmahout, self.lines[number].split(), self.talks, folder.with_name(f"{folder.name}-{attempt}"))
            found = [f"it ended with {now['exit_code']}, not {before['exit_code']}: {' '.join(now['said'])[:300]}"
                     ] if now["exit_code"] != before["exit_code"] else []
            wrong = "; ".join([*found, *differences(before["printed"], now["printed"])])
            if not wrong:
                return ""
        return wrong


def plays(folder: Path) -> dict[str, Play]:
    """All that were saved there."""
    return {file.stem: Play(**json.loads(file.read_text(encoding="utf-8"))) for file in sorted(folder.glob("*.json"))}


def requests(all_plays: dict[str, Play]) -> Iterator[dict[str, Any]]:
    """Each kind of request that the release makes, once."""
    seen = set()
    for play in all_plays.values():
        for talk in play.talks:
            kind = (talk["request"]["operation"], *sorted(talk["request"]))
            if kind not in seen:
                seen.add(kind)
                yield talk["request"]


def answers(all_plays: dict[str, Play], operation: str) -> list[Any]:
    """What its agents answered to that."""
    return [line["result"] for play in all_plays.values() for talk in play.talks
            if talk["request"]["operation"] == operation for line in talk["answer"] if "result" in line]
