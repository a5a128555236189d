"""Builds, lints and tests. Without options: what judges each commit, the same on any day.

Needs root on Debian 12 or 13. Ubuntu 24.04 and newer are accepted, and untested. The logs are in build/test-logs.
The output ends with each suite's time, what failed, what is stale, and the count.
"""
import argparse
import sys
import time
from collections import Counter
from pathlib import Path

import table
import verdict
from record import CURRENT, STATES, Records
from running import Run

ROOT = Path(__file__).resolve().parents[2]


def options() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser("./test", description=__doc__)
    what = parser.add_mutually_exclusive_group()
    for ring, about in (("unit", "the quick ring: the build, lint without clang-tidy, unit tests"),
                        ("lab", "the lab's suites without the faults; hours"), ("faults", "all faults and simulated days; hours"),
                        ("all", "every suite; many hours")):
        what.add_argument(f"--{ring}", dest="ring", action="store_const", const=ring, help=about)
    what.add_argument("--only", nargs="+", default=[], metavar="SUITE", help="these, after what they need")
    what.add_argument("--release", action="store_true", help="judge this commit; hours, and the next run goes on where one ended")
    what.add_argument("--stale", action="store_true", help="the other suites that are most overdue")
    what.add_argument("--list", action="store_true", help="print each suite with its last run")
    parser.add_argument("--minutes", type=float, metavar="N", help="with --release or --stale: only what fits that time")
    return parser


def listed(suites: table.Table, records: Records) -> None:
    width = max(map(len, suites)) + 2
    for suite in suites.values():
        last = records.of(suite)
        when = f"{last.date[:10]} {last.commit} {last.seconds:5d}s" if last else ""
        print(f"{suite.name:{width}}{records.state(suite):21}{when:28}{suite.about}")


def staleness(suites: table.Table, records: Records) -> str:
    states = Counter(records.state(suite) for suite in suites.values() if not suite.judges_a_release)
    if not (stale := states.total() - states[CURRENT]):
        return "no suite of the rotation is stale"
    why = ", ".join(f"{state}: {states[state]}" for state in STATES if state != CURRENT and states[state])
    return f"{stale} of {states.total()} suites of the rotation are stale ({why}); ./test --stale --minutes 30 runs the most overdue"


def play_stale(run: Run, minutes: float) -> None:
    """Chooses anew after each suite, because it may have taken longer than expected."""
    end = time.monotonic() + 60 * minutes
    while suite := run.records.next_that_fits(run.table, set(run.seconds), end - time.monotonic()):
        if not run.play_all(table.with_needs(run.table, [suite])):
            return


def main(root: Path, words: list[str]) -> int:
    parser, suites, records = options(), table.load(root), Records(root)
    wanted = parser.parse_args(words)
    if unknown := set(wanted.only) - {name for suite in suites.values() for name in (suite.name, suite.whole)}:
        parser.error(f"no suite is called {', '.join(sorted(unknown))}; --list names them")
    if wanted.minutes is not None and not (wanted.stale or wanted.release):
        parser.error("--minutes needs --release or --stale")
    if (wanted.stale or wanted.release) and not records.commit:
        parser.error("commit your changes first: a run is recorded only for a commit")
    if wanted.list:
        listed(suites, records)
        return 0
    chosen = [suite for name in wanted.only for suite in suites.values() if name in (suite.name, suite.whole)] or [
        suite for suite in suites.values() if (wanted.ring or "commit") in ("all", *suite.rings)]
    run = Run(root, suites, records)
    minutes = float("inf") if wanted.minutes is None else wanted.minutes
    try:
        if wanted.release:
            verdict.play(run, minutes)
        elif wanted.stale:
            play_stale(run, minutes)
        else:
            run.play_all(table.with_needs(suites, chosen))
    except KeyboardInterrupt:
        return 130
    finally:
        run.wait()
    if records.commit and (differences := records.differences()):
        print(f"no suite was recorded after these files had changed:\n{differences}")
    print(*run.summary(), staleness(suites, records), sep="\n")
    print(", ".join(f"{run.count[kind]} {kind}" for kind in ("passed", "failed", "skipped")))
    if wanted.release:
        code, words = verdict.of(suites, records)
        print(words)
        return code
    return 1 if run.count["failed"] else 0


if __name__ == "__main__":
    sys.exit(main(ROOT, sys.argv[1:]))
