"""Replays the transcripts of a documentation page, to check that the commands print what the page shows.

A block that is fenced as `console` is a transcript. A line that begins with "$ " runs on the controller (-i is left out
there); a line that begins with "postgres2# " runs as root on that host. The lines that follow are the output. Numbers,
times and WAL positions are not compared.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

PROMPT = re.compile(r"^(?:\$|([a-z][a-z0-9]*)#) (.+)$")
# Read-only commands are retried, because the previous command may take a while to have its effect.
LOOKS = ("status", "history", "verify", "diagnose")
PASSING = ((re.compile(r"\d{4}-\d\d-\d\d[T ][\d:.]+(Z| UTC)?"), "TIME"),
           (re.compile(r"(virtual IP \S+ on) \w+"), r"\1 ANY"),
           (re.compile(r"why: .*@\S+ asked"), "why: USER asked"),
           (re.compile(r"\b[0-9A-F]+/[0-9A-F]+\b"), "LSN"),
           (re.compile(r"(?<![A-Za-z])\d+(\.\d+)?"), "N"),
           (re.compile(r"[ \t]+"), " "))

# Runs a command on a host, or on the controller if the host is empty; returns the output.
Runner = Callable[[str, list[str]], str]
# Whether the lines of the page fit the output.
Likeness = Callable[[list[str], list[str]], bool]


@dataclass
class Step:
    """A command, its host, and its output."""

    line: str
    host: str
    words: list[str]
    said: list[str] = field(default_factory=list)

    def only_looks(self) -> bool:
        return len(self.words) > 1 and self.words[0] == "pgmahout" and self.words[1] in LOOKS


def steps_of(lines: list[str]) -> list[Step]:
    """The steps of one transcript."""
    steps: list[Step] = []
    for line in lines:
        if prompt := PROMPT.match(line):
            steps.append(Step(line, prompt[1] or "", prompt[2].split()))
        elif steps:
            steps[-1].said.append(line)
    return steps


def same(shown: list[str], said: list[str]) -> bool:
    """Whether the output matches the page, apart from numbers, times and WAL positions."""
    return plain(shown) == plain(said)


def plain(lines: list[str]) -> list[str]:
    """The lines with numbers, times and WAL positions masked."""
    result = []
    for line in lines:
        for pattern, word in PASSING:
            line = pattern.sub(word, line)
        if line.strip():
            result.append(line.strip())
    return result


def replay(page: Path, run: Runner, patiently: Callable[[Callable[[], bool]], bool],
           ) -> tuple[list[str], str]:
    """Returns the differences, and the page with the actual output."""
    return replay_text(page.read_text(encoding="utf-8"), run, patiently, same)


def replay_text(page: str, run: Runner, patiently: Callable[[Callable[[], bool]], bool], alike: Likeness) -> tuple[list[str], str]:
    wrong: list[str] = []
    text: list[str] = []
    block: list[str] | None = None
    for line in page.splitlines():
        if block is None:
            text.append(line)
            block = [] if line == "```console" else None
        elif line == "```":
            for step in steps_of(block):
                said = _play(step, run, patiently, alike)
                if not alike(step.said, said):
                    wrong.append(f"{step.line}: not as the page shows: {' | '.join(said)}")
                text += [step.line, *said]
            text.append(line)
            block = None
        else:
            block.append(line)
    return wrong, "\n".join(text) + "\n"


def _play(step: Step, run: Runner, patiently: Callable[[Callable[[], bool]], bool], alike: Likeness) -> list[str]:
    said: list[str] = []

    def is_shown() -> bool:
        said[:] = run(step.host, step.words).rstrip("\n").splitlines()
        return alike(step.said, said)

    if step.only_looks():
        patiently(is_shown)
    else:
        is_shown()
    return said
