"""./test --release: one verdict on one commit, from as many runs as it takes."""
import time

from record import FAILED, Records
from running import Run
from table import Suite, Table, with_needs

PASSED, RED, UNFINISHED = 0, 1, 3


def left(table: Table, records: Records) -> list[Suite]:
    return [suite for suite in table.values() if suite.judges_a_release and not records.has_passed_this_commit(suite)]


def play(run: Run, minutes: float) -> None:
    """Those of each commit come first. A part that has passed is not played again, unless another one needs what it builds."""
    end = time.monotonic() + 60 * minutes
    for suite in sorted(left(run.table, run.records), key=lambda suite: "commit" not in suite.rings):
        fits = run.records.cost(run.table, suite, set(run.seconds)) <= end - time.monotonic()
        if fits and not run.play_all(with_needs(run.table, [suite])):
            return


def of(table: Table, records: Records) -> tuple[int, str]:
    """The exit code, and the verdict in words. A suite of the rotation counts only if its last run failed."""
    def is_red(suite: Suite) -> bool:
        return records.state(suite) == FAILED and (not suite.judges_a_release or records.of(suite).commit == records.commit)

    if red := [suite.name for suite in table.values() if is_red(suite)]:
        return RED, f"{records.commit} cannot be released: {', '.join(red)} failed"
    if parts := left(table, records):
        minutes = sum(map(records.seconds, parts)) / 60
        return UNFINISHED, (f"{records.commit} has no verdict yet. ./test --release goes on with the parts that are left, "
                            f"for about {minutes:.0f} minutes: {', '.join(suite.name for suite in parts)}")
    seconds = sum(records.seconds(suite) for suite in table.values() if suite.judges_a_release)
    return PASSED, f"{records.commit} can be released: all parts have passed, in {seconds / 60:.0f} minutes"
