"""An operation whose commands run, and are run again until they have succeeded."""

from __future__ import annotations

import os
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import suppress

from drawlib.operations import Operation
from failoverlib.cluster import HANGS, ROOT, Cluster, Failed, wait_for
from failoverlib.operations import PGMAHOUT
from failoverlib.trial import Trial

# Lines that follow each other sooner belong to one step. A longer silence counts as several.
SHORTEST_STEP, LONGEST_STEP = 0.3, 3.0
INTERNAL_ERROR = 70
TRIES = 4


class Command:
    """It runs in the background, in a process group of its own."""

    def __init__(self, cluster: Cluster, line: str, patience: float = HANGS) -> None:
        self.line, self.patience = line, patience
        self.said: list[str] = []
        self._steps = 0
        self.spoke = time.monotonic()
        words = line.split()
        program = "ansible-playbook" if words[0].endswith(".yml") else PGMAHOUT
        self._process = subprocess.Popen(
            cluster.argv("run", "--", program, *words, "-i", cluster.inventory), cwd=ROOT, text=True, start_new_session=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self._listener = threading.Thread(target=self._listen, daemon=True)
        self._listener.start()

    def _listen(self) -> None:
        for line in self._process.stdout:
            self._steps = self.steps + (time.monotonic() - self.spoke > SHORTEST_STEP)
            self.spoke = time.monotonic()
            self.said.append(line.rstrip())

    @property
    def steps(self) -> int:
        return self._steps + (int((time.monotonic() - self.spoke) / LONGEST_STEP) if self._listener.is_alive() else 0)

    @property
    def code(self) -> int | None:
        return self._process.poll()

    def send(self, number: signal.Signals) -> None:
        """As a terminal does."""
        with suppress(ProcessLookupError):
            os.killpg(self._process.pid, number)

    def wait(self, trial: Trial) -> int:
        """A crash and a hang are never an answer. A command that hangs may well go on printing."""
        def has_ended() -> bool:
            trial.watch.revive()
            return self.code is not None

        wait_for(has_ended, self.patience)
        if self.code in (None, INTERNAL_ERROR, -signal.SIGSEGV, -signal.SIGABRT):
            trial.wrong.append(f"honest: {self.line} {'hangs' if self.code is None else 'has crashed'}: {self.said[-1:]}")
            self.send(signal.SIGKILL)
        code = self._process.wait()
        self._listener.join(1)
        trial.note(f"{self.line} ended with {code}, after {self.steps} steps")
        for line in self.said[-(40 if code else 2):]:
            print(f"                | {line[:240]}")
        return code


class Job:
    def __init__(self, trial: Trial, operation: Operation, begun: float) -> None:
        """`begun` is the time before the operation was prepared."""
        self.trial, self.operation, self.begun = trial, operation, begun
        self._left = list(operation.commands)
        self.command = self.start(self._left[0])

    def start(self, line: str) -> Command:
        return Command(self.trial.cluster, line, HANGS / 2 + 10 * self.operation.steps)

    def run_to(self, step: int, seconds: float) -> bool:
        """Returns that long after that step; false if the operation has ended by then."""
        def has_come() -> bool:
            self.trial.watch.revive()
            return self.command.steps >= step or self.command.code is not None

        while wait_for(has_come, 4 * HANGS, 0.05) and self.command.code == 0 and self._left[1:]:
            self.command.wait(self.trial)
            step -= self.command.steps
            self._left.pop(0)
            self.command = self.start(self._left[0])
        return not wait_for(lambda: self.command.code is not None, seconds, 0.05)

    def finish(self, help_the_cluster: Callable[[], object]) -> bool:
        """Whether each command has succeeded in the end."""
        code = self.command.wait(self.trial)
        for number, line in enumerate(self._left):
            if number:
                code = self.start(line).wait(self.trial)
            for _ in range(TRIES):
                if code == 0:
                    break
                help_the_cluster()
                code = self.start(line).wait(self.trial)
            if code != 0:
                self.trial.wrong.append(f"whole: {line} does not finish the job")
                break
        if self.operation.goes_back:
            self.trial.given_up = (self.begun, time.monotonic())
        if code == 0:
            self.operation.afterwards()
        return code == 0

    def is_done(self) -> bool:
        try:
            return self.operation.is_done()
        except Failed as error:
            self.trial.note(str(error))
            return False
