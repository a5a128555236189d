"""The three kinds of backup repository, and the faults that each can have."""

import json
import os
import signal
import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from pathlib import Path

from failoverlib.cluster import HANGS, Cluster, Failed, run, wait_for
from lablib import cgroups, disk
from lablib.lab import NETNS_ROOT, Lab

CACHE = Path(os.environ.get("PGMAHOUT_LAB_CACHE", "/var/cache/pgmahout-lab"))
Fault = AbstractContextManager[None]


def expect(truth: object, message: str) -> None:
    if not truth:
        raise Failed(message)


def must(*command: str | Path) -> None:
    done = run(*command)
    expect(done.returncode == 0, f"{command[0]}: {done.stdout}")


@contextmanager
def between(begin: Callable[[], object], end: Callable[[], object]) -> Iterator[None]:
    begin()
    try:
        yield
    finally:
        end()


class Place:
    """A repository in a directory that every node has mounted; base class of the other kinds."""

    suffix = ""  # of each file there

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.scratch = cluster.inventory.parent
        self.disk = disk.shared(Lab(cluster.name))
        self.root = self.disk / "backups"

    def settings(self) -> dict[str, str]:
        return {"pgmahout_backup_target": "/srv/shared/backups"}

    def configure(self, **other: str) -> None:
        (self.cluster.inventory / "group_vars/postgres/zzz_backup.yml").write_text(
            json.dumps(self.settings() | other), encoding="utf-8")

    def introduce(self) -> None:
        """Prepares fresh nodes as their owner would, so that they can reach the repository."""

    def make(self) -> None:
        self.root.mkdir(exist_ok=True)
        self.root.chmod(0o1777)

    def running(self) -> Fault:
        self.make()
        return nullcontext()

    def files(self, pattern: str) -> list[Path]:
        found = sorted(path for path in self.root.rglob(pattern + self.suffix) if "latest" not in path.parts)
        expect(found, f"the backups have nothing like {pattern}")
        return found

    def outages(self) -> dict[str, Fault]:
        return {"refusing": between(lambda: self.root.chmod(0), lambda: self.root.chmod(0o1777)),
                "frozen": between(lambda: must("fsfreeze", "-f", self.disk), lambda: must("fsfreeze", "-u", self.disk))}

    def full(self) -> Fault:
        return between(lambda: disk.fill_with(self.disk / "filler"), (self.disk / "filler").unlink)

    def set_to(self, **other: str) -> Fault:
        return between(lambda: self.configure(**other), self.configure)

    def mistakes(self) -> dict[str, Fault]:
        """Configuration mistakes, keyed by the message with which site.yml must fail."""
        return {"mounted on every node": self.set_to(pgmahout_backup_target="/var/tmp/not-mounted")}


class OnOwnHost(Place):
    """A repository on a fourth host, whose sshd has another port."""

    NAME = "keeper"
    ADDRESS = "10.0.0.190"

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        state = Lab(cluster.name).root
        host = {"ansible_host": self.ADDRESS, "ansible_port": 2222, "ansible_user": "debian",
                "ansible_ssh_private_key_file": f"{state}/id_ed25519",
                "ansible_ssh_common_args": f"-o UserKnownHostsFile={state}/known_hosts"}
        (cluster.inventory / "keeper.yml").write_text(json.dumps({"backup": {"hosts": {self.NAME: host}}}), "utf-8")

    def lab(self, verb: str, *words: str) -> Callable[[], object]:
        return lambda: self.cluster.lab(verb, self.NAME, *words)


class ObjectStore(OnOwnHost):
    """s3rver, from npm. It runs in that host's network and cgroup, but with this machine's Node.js."""

    suffix = "._S3rver_object"
    DOMAIN = "s3.example.test"
    PORT = 4568

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.root = self.disk / "objects"
        self.process: subprocess.Popen[bytes] | None = None
        self.program = CACHE / "s3rver/node_modules/.bin/s3rver"
        if not self.program.exists():
            must("npm", "install", "--no-fund", "--no-audit", "--prefix", CACHE / "s3rver", "s3rver@3.7.1")
        must("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "30", "-subj", f"/CN={self.DOMAIN}",
             "-addext", f"subjectAltName=DNS:{self.DOMAIN}", "-keyout", self.scratch / "key", "-out",
             self.scratch / "certificate")

    def settings(self) -> dict[str, str]:
        return {"pgmahout_backup_target": f"https://{self.DOMAIN}:{self.PORT}/backups/lab",
                "pgmahout_backup_key": "S3RVER", "pgmahout_backup_secret": "S3RVER",
                "pgmahout_backup_ca": (self.scratch / "certificate").read_text("ascii")}

    def introduce(self) -> None:
        line = f"{self.ADDRESS} {self.DOMAIN}"
        self.cluster.everywhere(lambda host: self.cluster.on(host, "sh", "-c", f"echo {line} >>/etc/hosts"))

    def start(self, minutes_ahead: int = 0) -> None:
        self.stop()
        clock = self.scratch / "clock.js"
        clock.write_text(f"const Real = Date, now = () => Real.now() + {minutes_ahead * 60000};\n"
                         "Date = class extends Real { constructor(...a) { super(...(a.length ? a : [now()])) }\n"
                         "  static now = now };\n" if minutes_ahead else "", encoding="ascii")
        prefix = Lab(self.cluster.name).prefix
        network, group = NETNS_ROOT / f"{prefix}:host:{self.NAME}", cgroups.group(f"{prefix}/host:{self.NAME}/store")
        group.mkdir(exist_ok=True)
        # Its token for the next page of a list needs DES.
        server = ["nsenter", f"--net={network}", "node", "--openssl-legacy-provider", "--require", clock, self.program,
                  "--directory", self.root, "--address", self.ADDRESS, "--port", str(self.PORT), "--key", self.scratch / "key",
                  "--cert", self.scratch / "certificate", "--configure-bucket", "backups", "--no-vhost-buckets"]
        words = self.cluster.argv("run", "--", *cgroups.joined([group], [str(word) for word in server]))
        with (self.scratch / "log").open("wb") as log:
            self.process = subprocess.Popen(words, stdout=log, stderr=log, start_new_session=True)
        expect(wait_for(lambda: b"listening" in (self.scratch / "log").read_bytes(), HANGS), "s3rver does not start")

    def signal(self, which: signal.Signals) -> None:
        if self.process and self.process.poll() is None:
            os.killpg(self.process.pid, which)

    def stop(self) -> None:
        self.signal(signal.SIGKILL)
        if self.process:
            self.process.wait()

    def running(self) -> Fault:
        return between(self.start, self.stop)

    def outages(self) -> dict[str, Fault]:
        return {"refusing": between(self.stop, self.start),
                "frozen": between(lambda: self.signal(signal.SIGSTOP), lambda: self.signal(signal.SIGCONT)),
                "dark": between(self.lab("partition"), self.lab("heal"))}

    @contextmanager
    def full(self) -> Iterator[None]:
        """Unlike S3, s3rver keeps partly written objects, and may crash on them."""
        with super().full():
            yield
            self.stop()
            for file in self.files("*"):
                if not file.with_suffix(self.suffix + ".md5").exists() or not file.stat().st_size:
                    file.unlink()
        self.start()

    @contextmanager
    def wrong_clock(self) -> Iterator[None]:
        with between(lambda: self.start(minutes_ahead=20), self.start), self.set_to(pgmahout_backup_keep_days="15"):
            yield

    def mistakes(self) -> dict[str, Fault]:
        return {"does not know the access key": self.set_to(pgmahout_backup_key="ANOTHER"),
                "no such bucket": self.set_to(pgmahout_backup_target=f"https://{self.DOMAIN}:{self.PORT}/gone"),
                "clocks of the node and the object store": self.wrong_clock()}


class BackupHost(OnOwnHost):
    """A directory that pgBackRest reaches by SSH."""

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.root = Lab(cluster.name).root / "hosts" / self.NAME / "root/srv/backups"

    def settings(self) -> dict[str, str]:
        return {"pgmahout_backup_target": f"ssh://{self.ADDRESS}:2222/srv/backups"}

    def running(self) -> Fault:
        return nullcontext()

    def systemctl(self, *words: str) -> Callable[[], object]:
        return lambda: self.cluster.on(self.NAME, "systemctl", *words, "ssh")

    def outages(self) -> dict[str, Fault]:
        return {"refusing": between(self.systemctl("stop"), self.systemctl("start")),
                "frozen": between(self.systemctl("kill", "-sSTOP"), self.systemctl("kill", "-sCONT")),
                "dark": between(self.lab("kill"), self.lab("boot"))}

    def full(self) -> Fault:
        return between(self.lab("diskfull", "/srv/backups"), self.lab("diskfree"))

    def mistakes(self) -> dict[str, Fault]:
        (self.root.parent / "theirs" / next(self.root.iterdir()).name).mkdir(parents=True, exist_ok=True)
        return {"does not belong to": self.set_to(pgmahout_backup_target=f"ssh://{self.ADDRESS}:2222/srv/theirs"),
                "no host outside of the group": self.set_to(pgmahout_backup_target="ssh://10.0.0.191/srv/backups")}


PLACES = {"s3": ObjectStore, "path": Place, "host": BackupHost}
