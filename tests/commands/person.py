"""Runs a command as a script would, or as a person at a terminal."""
import os
import pty
import select
import subprocess
import time


def run(*words, timeout=60, **options):
    """The exit code of a command, and all that it said."""
    done = subprocess.run([str(word) for word in words], text=True, timeout=timeout, check=False,
                          stdin=subprocess.DEVNULL, capture_output=True, **options)
    return done.returncode, done.stdout + done.stderr


def expect_end(ended, code, *said):
    assert ended[0] == code and all(words in ended[1] for words in said), f"not {code} and {said}: {ended[0]} {ended[1]}"


class Person:
    """A user who runs that command on a terminal."""

    def __init__(self, *words):
        self.shown = ""
        self.process, self.terminal = pty.fork()
        if self.process == 0:
            argv = [str(word) for word in words]
            os.execve(argv[0], argv, {**os.environ, "TERM": "xterm"})

    def read(self, until="", seconds=60):
        """Waits for these words, or for the end of the command."""
        end = time.monotonic() + seconds
        while time.monotonic() < end and not (until and until in self.shown):
            if not select.select([self.terminal], [], [], 0.5)[0]:
                continue
            try:
                self.shown += os.read(self.terminal, 4096).decode()
            except OSError:
                break

    def answer(self, question, typed):
        """Types that when it has been asked."""
        self.read(question)
        os.write(self.terminal, typed)

    def expect_end(self, code, *said):
        self.read(seconds=120)
        ended = os.waitstatus_to_exitcode(os.waitpid(self.process, 0)[1])
        os.close(self.terminal)
        expect_end((ended, self.shown), code, *said)
