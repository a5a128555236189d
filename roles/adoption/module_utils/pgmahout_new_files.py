# Part of pgmahout, under the PostgreSQL License (see LICENSE).
"""Restarts a running PostgreSQL with new files, and restores the old files if it does not start."""
import fcntl
import json
import os
import pwd
import shutil
import subprocess
import time


class Server:
    """A PostgreSQL server, controlled through its systemd unit and its files."""

    def __init__(self, wanted):
        self.wanted = wanted
        self.account = pwd.getpwnam(wanted["user"])
        self.old = os.path.join(wanted["keep"], "old")
        self.begun = os.path.join(wanted["keep"], "begun")

    def as_user(self, action, *arguments):
        """Runs the action as the server's user, so that a symlink made by that user cannot redirect root."""
        os.setegid(self.account.pw_gid)
        os.seteuid(self.account.pw_uid)
        try:
            return action(*arguments)
        finally:
            os.seteuid(0)
            os.setegid(0)

    def ask(self, words):
        """Runs the command as the server's user and returns whether it succeeded."""
        def become():
            os.initgroups(self.account.pw_name, self.account.pw_gid)
            os.setgid(self.account.pw_gid)
            os.setuid(self.account.pw_uid)
        environment = dict(os.environ, HOME=self.account.pw_dir, PGCONNECT_TIMEOUT="5", LC_ALL="C")
        with open(os.devnull, "r+") as nothing:
            return subprocess.call(words, stdin=nothing, stdout=nothing, stderr=nothing, cwd="/", env=environment,
                                   preexec_fn=become) == 0

    def restart(self):
        """Restarts the server. Returns why it does not run, or an empty string."""
        done = subprocess.Popen(["systemctl", "restart", self.wanted["service"]], stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, cwd="/")
        said = done.communicate()[0].decode("utf-8", "replace").strip()
        if done.returncode != 0:
            return said or "systemctl ended with %d" % done.returncode
        until = time.time() + self.wanted["patience"]
        while not self.ask(self.wanted["question"]):
            if time.time() > until:
                return "it does not answer within %d s" % self.wanted["patience"]
            time.sleep(0.05)
        return ""

    def keep_old_files(self):
        """Backs up the files only once: a resumed run would find new files among the old ones."""
        if os.path.exists(self.begun):
            return
        shutil.rmtree(self.old, ignore_errors=True)
        os.makedirs(self.old, 0o700)
        for path in self.files_there():
            copy = os.path.join(self.old, os.path.basename(path))
            with open(copy, "wb") as sink:
                sink.write(self.as_user(read, path))
            os.chmod(copy, os.stat(path).st_mode & 0o777)
        write(self.begun, b"pgmahout keeps the files beside this one until the server runs with its own.\n", 0o600)

    def files_there(self):
        configuration = self.wanted["configuration"]
        found = [os.path.join(configuration, name) for name in sorted(os.listdir(configuration))]
        found.append(os.path.join(self.wanted["data_directory"], "postgresql.auto.conf"))
        return [path for path in found if os.path.isfile(path)]

    def bring_new_files(self):
        for file in self.wanted["files"]:
            self.as_user(write, file["destination"], file["content"].encode("utf-8"), int(str(file["mode"]), 8))

    def bring_old_files_back(self):
        for name in os.listdir(self.old):
            inside = "data_directory" if name == "postgresql.auto.conf" else "configuration"
            copy = os.path.join(self.old, name)
            self.as_user(write, os.path.join(self.wanted[inside], name), read(copy), os.stat(copy).st_mode & 0o777)

    def take_over(self):
        """Returns the downtime in seconds and, on failure, why the server does not run with the new files."""
        self.keep_old_files()
        # The first checkpoint may take minutes; the second writes only what changed meanwhile.
        self.ask(self.wanted["checkpoint"])
        self.ask(self.wanted["checkpoint"])
        begun = time.time()
        again = ""
        try:
            self.bring_new_files()
            problem = self.restart()
        except (IOError, OSError) as error:  # a full disk: nothing was restarted
            problem = str(error)
            self.bring_old_files_back()
        else:
            if problem:
                self.bring_old_files_back()
                again = self.restart()
                problem += "; " + ("its old files are back, and it does not start with them either: " + again
                                   if again else "it runs with its old files again")
        if not again:
            os.remove(self.begun)
        return {"seconds": round(time.time() - begun, 2), "problem": problem}


def read(path):
    with open(path, "rb") as source:
        return source.read()


def write(path, content, mode):
    """Writes the file atomically and durably."""
    draft = path + ".pgmahout"
    if os.path.lexists(draft):
        os.remove(draft)
    sink = os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW, mode)
    with os.fdopen(sink, "wb") as file:
        os.fchmod(sink, mode)
        file.write(content)
        file.flush()
        os.fsync(sink)
    os.rename(draft, path)


def on_its_own(wanted, answer):
    """Runs the restart in its own session, so that it survives a lost connection. A lock serialises concurrent runs.
    The answer of an earlier run is removed first, so a killed run leaves none."""
    if os.path.lexists(answer):
        os.remove(answer)
    if os.fork() != 0:
        return os.wait()[1]
    os.setsid()
    nothing = os.open(os.devnull, os.O_RDWR)
    for stream in (0, 1, 2):
        os.dup2(nothing, stream)
    try:
        with open(os.path.join(wanted["keep"], "lock"), "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            said = Server(wanted).take_over()
    except Exception as error:  # pylint: disable=broad-except
        said = {"seconds": 0, "problem": "%s: %s" % (type(error).__name__, error)}
    write(answer, json.dumps(said).encode("utf-8"), 0o600)
    os._exit(0)
