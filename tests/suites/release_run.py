"""./test --release: one verdict on one commit, from as many runs as it takes."""
import json
import subprocess
import time
from pathlib import Path

from running import Run
from table import with_needs

FILE = "build/release-run.json"
PASSED, RED, UNFINISHED = 0, 1, 3


def clean_commit(root: Path) -> str:
    """Empty if files differ from the commit, because a result then belongs to none."""
    def git(*words: str) -> str:
        return subprocess.run(["git", "-C", root, *words], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()

    return "" if git("status", "--porcelain") else git("rev-parse", "HEAD")


def play(run: Run, minutes: float) -> tuple[int, str]:
    """Plays what has not passed on this commit, and fits that time. Returns the exit code, and the verdict in words."""
    commit, file, end = clean_commit(run.root), run.root / FILE, time.monotonic() + 60 * minutes
    passed: dict[str, int] = json.loads(file.read_text("ascii")).get(commit, {}) if file.exists() else {}
    for suite in [suite for suite in run.table.values() if suite.name not in passed]:
        due = [each for each in with_needs(run.table, [suite]) if each.name not in run.seconds]
        if time.monotonic() + 60 * sum(each.minutes for each in due) > end:
            continue
        goes_on = run.play_all(due)
        if clean_commit(run.root) != commit:
            return RED, f"files were changed during {suite.name}, so it counts for no commit"
        passed |= {name: seconds for name, seconds in run.seconds.items() if name not in {*passed, *run.causes, *run.skipped}}
        file.parent.mkdir(exist_ok=True)
        file.write_text(json.dumps({commit: passed}) + "\n", "ascii")
        if not goes_on:
            break
    if run.causes:
        return RED, f"{commit:.8} cannot be released: {', '.join(run.causes)} failed"
    if left := [suite for suite in run.table.values() if suite.name not in passed]:
        return UNFINISHED, (f"{commit:.8} has no verdict yet. ./test --release goes on for about "
                            f"{sum(suite.minutes for suite in left)} minutes with: {', '.join(suite.name for suite in left)}")
    return PASSED, f"{commit:.8} can be released: all suites have passed, in {sum(passed.values()) / 60:.0f} minutes"
