"""The record of each suite's last run, and what it says about today's files."""
import hashlib
import json
import subprocess
from dataclasses import asdict, dataclass
from datetime import datetime, timezone
from functools import cache
from pathlib import Path

from table import Suite, Table, with_needs

FOLDER = "tests/suites/records"
# Of plain ./test, which must leave the checkout as it is.
LOCAL_FOLDER = "build/records"
# The most urgent first.
FAILED, NEVER_RUN, TESTS_CHANGED, PRODUCT_CHANGED, CURRENT = STATES = (
    "failed", "never run", "its tests changed", "the product changed", "current")


@dataclass(frozen=True)
class Record:
    passed: bool
    commit: str
    date: str
    seconds: int
    own: str  # a hash of the command and the suite's own files
    reads: str  # a hash of its other inputs


class Records:
    """Compares with the files of the commit that was checked out at the beginning."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.commit = self._clean_commit()
        self.files = cache(self._files)

    def _git(self, *words: str) -> str:
        return subprocess.run(["git", "-C", self.root, *words], stdout=subprocess.PIPE, text=True, check=True).stdout

    def differences(self) -> str:
        """From the commit, one line a file."""
        return self._git("status", "--porcelain", "--", ".", f":!{FOLDER}")

    def _clean_commit(self) -> str:
        """Empty if files differ from the commit, because a result then belongs to none. A commit of records is no new one."""
        return "" if self.differences() else self._git("log", "-1", "--format=%H", "--", ".", f":!{FOLDER}")[:8]

    def _files(self, paths: tuple[str, ...]) -> str:
        """One line a file, with the hash of its content."""
        return self._git("ls-files", "--stage", "--", *paths, f":!{FOLDER}") if paths else ""

    def _hashes(self, suite: Suite) -> tuple[str, str]:
        own, reads = (hashlib.sha256(text.encode()).hexdigest()[:16]
                      for text in (suite.run + self.files(suite.own), self.files(suite.reads)))
        return own, reads

    def _file(self, suite: Suite) -> Path:
        return self.root / (LOCAL_FOLDER if "commit" in suite.rings else FOLDER) / f"{suite.name}.json"

    def of(self, suite: Suite) -> Record | None:
        file = self._file(suite)
        return Record(**json.loads(file.read_text("ascii"))) if file.exists() else None

    def state(self, suite: Suite) -> str:
        if not (last := self.of(suite)):
            return NEVER_RUN
        own, reads = self._hashes(suite)
        return FAILED if not last.passed else TESTS_CHANGED if last.own != own else \
            PRODUCT_CHANGED if last.reads != reads else CURRENT

    def has_passed_this_commit(self, suite: Suite) -> bool:
        last = self.of(suite)
        return bool(last and last.passed and last.commit == self.commit)

    def write(self, suite: Suite, passed: bool, seconds: int) -> None:
        """Only if the files were those of one commit throughout. A repeated pass changes no committed file."""
        is_repeated = passed and not suite.judges_a_release and self.state(suite) == CURRENT
        if not self.commit or self._clean_commit() != self.commit or is_repeated:
            return
        date = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%MZ")
        record = Record(passed, self.commit, date, seconds, *self._hashes(suite))
        self._file(suite).parent.mkdir(parents=True, exist_ok=True)
        self._file(suite).write_text(json.dumps(asdict(record)) + "\n", "ascii")

    def seconds(self, suite: Suite) -> int:
        """How long it is expected to take. A failed run may have ended early."""
        last = self.of(suite)
        return last.seconds if last and last.passed else 60 * suite.minutes

    def overdue(self, table: Table) -> list[Suite]:
        """The stale suites of the rotation, the most urgent first. Most commits change the product, so age decides there."""
        def urgency(suite: Suite) -> tuple[int, str]:
            last = self.of(suite)
            return STATES.index(self.state(suite)), last.date if last else ""
        return sorted((suite for suite in table.values() if not suite.judges_a_release and self.state(suite) != CURRENT),
                      key=urgency)

    def cost(self, table: Table, suite: Suite, done: set[str]) -> int:
        """What it needs counts too, unless that is done."""
        return sum(self.seconds(each) for each in with_needs(table, [suite]) if each.name not in done)

    def next_that_fits(self, table: Table, done: set[str], seconds: float) -> Suite | None:
        return next((suite for suite in self.overdue(table) if suite.name not in done and self.cost(table, suite, done) <= seconds),
                    None)
