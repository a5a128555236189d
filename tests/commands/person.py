"""A person at a terminal."""
import os
import pty
import select
import time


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

    def complaint(self, code, *said):
        """What is wrong with how the command ended; empty when nothing is."""
        self.read(seconds=120)
        ended = os.waitstatus_to_exitcode(os.waitpid(self.process, 0)[1])
        os.close(self.terminal)
        if ended == code and all(words in self.shown for words in said):
            return ""
        return f"it ended with {ended}, not {code}, or did not say {said}: {self.shown}"
