"""A person who knows nothing of the hosts but root's password.

The controller's home is a folder of the test's own, mounted in the place of root's, so that no key and no host key is known
at first.
"""
import fcntl
import os
import pty
import select
import shutil
import struct
import subprocess
import termios
import time

from failoverlib import kinds
from failoverlib.cluster import LAB, NAME, ROOT
from failoverlib.operations import PGMAHOUT

PASSWORD = "lab"  # of root on every host of the lab
# docs/troubleshooting.md
OK, NOT_WELL, USAGE, REFUSED, NO_ANSWER, INTERRUPTED = 0, 1, 2, 4, 7, 8
AS_ROOT = kinds.Kind(lambda: kinds.addresses_only(ansible_user="root"))
# The lab tells Ansible its own key and host keys by these.
LAB_TRUST = ("ANSIBLE_PRIVATE_KEY_FILE", "ANSIBLE_SSH_COMMON_ARGS", "XDG_STATE_HOME")
# ssh's master processes outlive the command, so their mount namespace must not hold the disks of any lab.
AT_HOME = """grep -o " ${PGMAHOUT_LAB_STATE:-/var/lib/pgmahout-lab}/[^ ]*" /proc/self/mounts |
  sort -r | xargs -r -n 1 umount --lazy
mount --bind "$1" /root && cd "$2" && shift 2 && HOME=/root exec "$@"
"""
A_RUN_SECONDS = 1800


class Place:
    """The lab, and a controller without keys or known hosts."""

    def __init__(self, cluster, folder):
        self.lab = cluster.lab
        self.folder = folder
        self.inventory = folder / "mine"
        self.home = folder / "home"

    def new_home(self):
        """A home without any key."""
        shutil.rmtree(self.home, ignore_errors=True)
        self.home.mkdir(mode=0o700)

    def bare(self):
        """Bare hosts again, and nothing known of them."""
        self.lab("restore", "bare")
        self.new_home()

    def argv(self, *words):
        """A command of pgmahout on the controller. Its process is the one that is started."""
        return self._at_home(PGMAHOUT, *words)

    def shell(self, line):
        return self._at_home("sh", "-c", line)

    def _at_home(self, *words):
        forget = [word for name in LAB_TRUST for word in ("-u", name)]
        return [str(word) for word in
                (LAB, "run", "--name", NAME, "--", "env", *forget, "unshare", "--mount", "sh", "-c",
                 AT_HOME, "sh", self.home, ROOT, *words)]

    def run(self, *words, code=OK, says=""):
        """The finished command, which must have ended with that code and have said that."""
        done = subprocess.run(self.argv(*words), text=True, capture_output=True, check=False,
                              timeout=A_RUN_SECONDS, stdin=subprocess.DEVNULL)
        said = done.stdout + done.stderr
        assert done.returncode == code, f"{words} ended with {done.returncode}, not {code}: {said}"
        assert says in said, f"{words} did not say {says!r}: {said}"
        assert "Traceback" not in said and f" {PASSWORD}\n" not in said, f"{words} said: {said}"
        return done

    def bootstrap(self, *options, code=OK, says=""):
        """The command with the password's file and no question."""
        return self.run("bootstrap", "-i", self.inventory, "--yes", "--password-file",
                        self.folder / "password", *options, code=code, says=says)

    def known_hosts(self):
        """What is pinned."""
        file = self.home / ".ssh/known_hosts"
        return file.read_text(encoding="utf-8") if file.exists() else ""


def dialogue(argv, answers, seconds=300):
    """What was said on a terminal, and the exit code."""
    process, terminal = pty.fork()
    if process == 0:
        os.execv(argv[0], argv)
    fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("4H", 40, 120, 0, 0))
    said, waiting, until = "", list(answers), time.monotonic() + seconds
    while time.monotonic() < until:
        if not select.select([terminal], [], [], 0.5)[0]:
            continue
        try:
            said += os.read(terminal, 4096).decode(errors="replace")
        except OSError:
            break
        if waiting and said.rstrip("\r\n").endswith(waiting[0][0].rstrip(" ") + " "):
            os.write(terminal, waiting.pop(0)[1].encode() + b"\n")
    else:
        os.kill(process, 9)
    return said, os.waitstatus_to_exitcode(os.waitpid(process, 0)[1])
