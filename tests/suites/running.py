"""Runs suites, keeps their logs, and adds up their counts."""
import re
import shutil
import subprocess
import time
from collections import Counter
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

from table import Suite, Table

# The lines in which the compiler, the linters and the test programs name what is wrong.
CAUSE = re.compile(r"^(FAIL |FAILED (?!- RETRYING)|ERROR |said |Traceback)|error: |(?<! x )ERROR: |: NOT CAUGHT|^seed \d+: |Sanitizer: "
                   r"|^  (values|logged): |^E  ")
# The last line of pytest, of doctest, or of the simulation and the linters.
COUNT = re.compile(r"^=+ .* in [\d.]+s.* =+$|^\[doctest\] test cases:.*|^(?:\w+: )?\d+ passed, \d+ failed.*", re.M)
KINDS = {"passed": "passed", "failed": "failed", "error": "failed", "errors": "failed", "skipped": "skipped"}


def counted(log: str, code: int) -> Counter:
    """A suite that counts nothing is itself one test, and so is one that fails without counting a failure."""
    lines = COUNT.findall(log)
    count: Counter = Counter()
    for line in lines:
        for number, word in re.findall(r"(\d+) (\w+)", line):
            if word in KINDS:
                count[KINDS[word]] += int(number)
    if not lines and code == 0:
        count["passed"] = 1
    elif not count["failed"] and (code != 0 or not count["passed"]):
        count["failed"] = 1
    return count


def causes_in(log: str) -> list[str]:
    lines = log.splitlines()
    return list(dict.fromkeys(line for line in lines if CAUSE.search(line)))[:60] or lines[-3:]


def unshown(suite: Suite, log: str) -> list[str]:
    """The lab's harness prints each command and playbook that has succeeded, and each kind of cluster that it has seen."""
    shown = re.findall(r"^shown: (.*)", log, re.M)
    return [name for name in suite.shows if not any(f"{each} ".startswith(f"{name} ") for each in shown)]


class Run:
    def __init__(self, root: Path, table: Table) -> None:
        self.root, self.table = root, table
        self.begun = time.monotonic()
        self.count: Counter = Counter()
        self.seconds: dict[str, int] = {}
        self.causes: dict[str, list[str]] = {}  # of the suites that failed
        self.skipped: set[str] = set()
        self.started: dict[str, Future[tuple[int, int]]] = {}  # the exit code and the seconds
        self.running = ThreadPoolExecutor(len(table))

    def say(self, text: str) -> None:
        print(f"[{time.monotonic() - self.begun:4.0f}s] {text}", flush=True)

    def log(self, suite: Suite) -> Path:
        return self.root / f"build/test-logs/{suite.name}.log"

    def execute(self, suite: Suite) -> tuple[int, int]:
        begun = time.monotonic()
        self.log(suite).parent.mkdir(parents=True, exist_ok=True)
        with self.log(suite).open("wb") as log:
            code = subprocess.call(
                ["bash", "-uo", "pipefail", "-c", f"root=$PWD; . tests/support.sh\n{suite.run}", "test"], cwd=self.root,
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        return code, round(time.monotonic() - begun)

    def start(self, suite: Suite) -> None:
        if suite.name not in self.started:
            self.started[suite.name] = self.running.submit(self.execute, suite)

    def play(self, suite: Suite) -> bool:
        """Prints one line if it passes. Otherwise it prints the causes, and the end of its log."""
        self.start(suite)
        code, seconds = self.started[suite.name].result()
        self.seconds[suite.name] = seconds
        text = self.log(suite).read_text("utf-8", "replace")
        if code == 0 and (missing := unshown(suite, text)):
            text, code = text + f"FAIL it has not shown {', '.join(missing)}\n", 1
        count = counted(text, code)
        self.count.update(count)
        self.say(f"{'FAIL' if count['failed'] else 'ok  '}  {suite.name} ({seconds}s)")
        if count["failed"]:
            self.causes[suite.name] = causes_in(text)
            print(*self.causes[suite.name], f"      the end of {self.log(suite)}:", *text.splitlines()[-20:], sep="\n", flush=True)
        return not count["failed"]

    def skips(self, suite: Suite) -> bool:
        if not suite.program or shutil.which(suite.program):
            return False
        self.seconds[suite.name] = 0
        self.skipped.add(suite.name)
        self.count["skipped"] += 1
        self.say(f"skip  {suite.name}: this distribution has no package of {suite.program}")
        return True

    def play_all(self, suites: list[Suite]) -> bool:
        """False if a suite failed that others need: that ends the run."""
        left = [suite for suite in suites if suite.name not in self.seconds and not self.skips(suite)]
        needed = {name for suite in self.table.values() for name in suite.needs}
        for suite in left:
            for other in left:
                if other.early and self.seconds.keys() >= set(other.needs):
                    self.start(other)
            if not self.play(suite) and suite.name in needed:
                return False
        return True

    def wait(self) -> None:
        """For what was started early, and for a suite that cleans up after Ctrl-C."""
        self.running.shutdown()

    def summary(self) -> list[str]:
        verdicts = dict.fromkeys(self.skipped, "skip") | dict.fromkeys(self.causes, "FAIL")
        lines = [f"{verdicts.get(name, 'ok  ')} {seconds:5d}s  {name}" for name, seconds in self.seconds.items()]
        for name, causes in self.causes.items():
            lines += ["", f"{name}, of which build/test-logs/{name}.log tells more:", *causes]
        return lines
