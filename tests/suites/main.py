"""Builds, lints and tests. Without options: what judges each commit, the same on any day.

Needs root on Debian 12 or 13. Ubuntu 24.04 and newer are accepted, and untested. The logs are in build/test-logs.
The output ends with each suite's time, what failed, and the count.
"""
import argparse
import sys
from pathlib import Path

import release_run
import table
from running import Run

ROOT = Path(__file__).resolve().parents[2]


def options() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser("./test", description=__doc__)
    what = parser.add_mutually_exclusive_group()
    what.add_argument("--only", nargs="+", default=[], metavar="SUITE", help="these, after what they need")
    what.add_argument("--release", action="store_true", help="all suites; hours, and the next run goes on where one ended")
    what.add_argument("--list", action="store_true", help="print each suite with its ring and its minutes")
    parser.add_argument("--minutes", type=float, default=float("inf"), metavar="N", help="with --release: only what fits that time")
    return parser


def main(root: Path, words: list[str]) -> int:
    parser, suites = options(), table.load(root)
    wanted = parser.parse_args(words)
    if unknown := set(wanted.only) - set(suites):
        parser.error(f"no suite is called {', '.join(sorted(unknown))}; --list names them")
    if wanted.minutes != float("inf") and not wanted.release:
        parser.error("--minutes needs --release")
    if wanted.release and not release_run.clean_commit(root):
        parser.error("commit your changes first: --release judges a commit")
    if wanted.list:
        print(*(f"{suite.name:24}{suite.ring:8}{suite.minutes:3}  {suite.about}" for suite in suites.values()), sep="\n")
        return 0
    run, verdict = Run(root, suites), None
    try:
        if wanted.release:
            verdict = release_run.play(run, wanted.minutes)
        else:
            chosen = [suites[name] for name in wanted.only] or [suite for suite in suites.values() if suite.ring == "commit"]
            run.play_all(table.with_needs(suites, chosen))
    except KeyboardInterrupt:
        return 130
    finally:
        run.wait()
    print(*run.summary(), ", ".join(f"{run.count[kind]} {kind}" for kind in ("passed", "failed", "skipped")), sep="\n")
    if verdict:
        print(verdict[1])
    return verdict[0] if verdict else int(bool(run.count["failed"]))


if __name__ == "__main__":
    sys.exit(main(ROOT, sys.argv[1:]))
