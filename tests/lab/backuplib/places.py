"""The three kinds of backup repository, and the faults that each can have."""

import http.client
import json
import os
import shutil
import signal
import socket
import subprocess
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext, suppress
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

    def introduce(self, hosts: Sequence[str] = ()) -> None:
        """Prepares fresh nodes as their owner would, so that they can reach the repository."""

    def make(self) -> None:
        self.root.mkdir(exist_ok=True)
        self.root.chmod(0o1777)

    def running(self) -> Fault:
        self.make()
        return nullcontext()

    def names(self) -> list[str]:
        return [str(path.relative_to(self.root)) for path in self.root.rglob("*") if path.is_file()]

    def files(self, pattern: str) -> list[str]:
        found = sorted(name for name in self.names() if Path(name).match(pattern) and "/latest/" not in name)
        expect(found, f"the backups have nothing like {pattern}")
        return found

    def read(self, name: str) -> bytes:
        return (self.root / name).read_bytes()

    def write(self, name: str, content: bytes) -> None:
        (self.root / name).write_bytes(content)

    def hidden(self, name: str) -> Fault:
        file, away = self.root / name, self.root / "away"
        return between(lambda: file.rename(away), lambda: away.rename(file))

    def reading(self) -> tuple[dict[str, str], tuple[str, ...]]:
        """The settings and the options with which a copy reads this repository."""
        return {}, ()

    def outages(self) -> dict[str, Fault]:
        return {"refusing": between(lambda: self.root.chmod(0), lambda: self.root.chmod(0o1777)),
                "frozen": between(lambda: must("fsfreeze", "-f", self.disk), lambda: must("fsfreeze", "-u", self.disk))}

    def full(self) -> Fault:
        return between(lambda: disk.fill_with(self.disk / "filler"), (self.disk / "filler").unlink)

    def set_to(self, **other: str) -> Fault:
        return between(lambda: self.configure(**other), self.configure)

    def move(self) -> None:
        """The inventory names an empty repository beside this one."""
        self.root = self.root.with_name(f"{self.root.name}-next")
        self.make()
        self.configure(pgmahout_backup_target=self.settings()["pgmahout_backup_target"] + "-next")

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


class Filer(http.client.HTTPConnection):
    """SeaweedFS's own interface to its files, at a Unix-domain socket."""

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.connect(self.host)


class ObjectStore(OnOwnHost):
    """SeaweedFS, from conda-forge. It runs in that host's network and cgroup, but from this machine's files."""

    DOMAIN = "s3.example.test"
    PORT = 4568
    SECRET = "Secret-of-the-store-1"
    RIGHTS = {"writer": ["Admin", "Read", "List", "Write"], "reader": ["Read", "List"]}

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.root = self.disk / "objects"
        self.process: subprocess.Popen[bytes] | None = None
        self.program = CACHE / "seaweedfs/bin/weed"
        if not self.program.exists():
            expect(shutil.which("micromamba"), "this suite needs micromamba, to install SeaweedFS from conda-forge")
            must("micromamba", "create", "-y", "-p", CACHE / "seaweedfs", "-c", "conda-forge", "seaweedfs")
        must("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "30", "-subj", f"/CN={self.DOMAIN}",
             "-addext", f"subjectAltName=DNS:{self.DOMAIN}", "-keyout", self.scratch / "key", "-out",
             self.scratch / "certificate")
        (self.scratch / "identities").write_text(json.dumps({"identities": [
            {"name": name, "actions": actions, "credentials": [{"accessKey": f"key-of-{name}", "secretKey": self.SECRET}]}
            for name, actions in self.RIGHTS.items()]}), "ascii")

    def settings(self) -> dict[str, str]:
        return {"pgmahout_backup_target": f"https://{self.DOMAIN}:{self.PORT}/backups/lab",
                "pgmahout_backup_key": "key-of-writer", "pgmahout_backup_secret": self.SECRET,
                "pgmahout_backup_ca": (self.scratch / "certificate").read_text("ascii")}

    def reading(self) -> tuple[dict[str, str], tuple[str, ...]]:
        return {"pgmahout_copy_key": "key-of-reader", "pgmahout_copy_secret": self.SECRET}, ()

    def introduce(self, hosts: Sequence[str] = ()) -> None:
        line = f"{self.ADDRESS} {self.DOMAIN}"
        self.cluster.everywhere(lambda host: self.cluster.on(host, "sh", "-c", f"echo {line} >>/etc/hosts"), hosts)

    def ask(self, method: str, path: str, content: bytes | None = None) -> bytes:
        with closing(Filer(str(self.scratch / "filer"))) as filer:
            filer.request(method, f"/buckets/backups/{path}", content, {"Accept": "application/json", "Host": "filer"})
            answer = filer.getresponse()
            expect(answer.status < 300, f"{method} {path}: {answer.status}")
            return answer.read()

    def names(self, folder: str = "lab/") -> list[str]:
        found = []
        for entry in json.loads(self.ask("GET", f"{folder}?limit=100000"))["Entries"] or ():
            name = entry["FullPath"].removeprefix("/buckets/backups/")
            found += self.names(f"{name}/") if entry["Mode"] >> 31 else [name.removeprefix("lab/")]
        return found

    def read(self, name: str) -> bytes:
        return self.ask("GET", f"lab/{name}")

    def write(self, name: str, content: bytes) -> None:
        self.ask("PUT", f"lab/{name}", content)

    def hidden(self, name: str) -> Fault:
        content = self.read(name)
        return between(lambda: self.ask("DELETE", f"lab/{name}"), lambda: self.write(name, content))

    def start(self) -> None:
        self.stop()
        self.root.mkdir(exist_ok=True)
        prefix = Lab(self.cluster.name).prefix
        network, group = NETNS_ROOT / f"{prefix}:host:{self.NAME}", cgroups.group(f"{prefix}/host:{self.NAME}/store")
        group.mkdir(exist_ok=True)
        server = ["nsenter", f"--net={network}", self.program, "-logtostderr", "server", f"-dir={self.root}",
                  f"-ip={self.ADDRESS}", "-master.telemetry=false", "-master.volumeSizeLimitMB=1024", "-volume.max=40",
                  "-volume.minFreeSpace=0", "-s3", f"-s3.port={self.PORT}", "-s3.port.iceberg=0",
                  f"-s3.config={self.scratch}/identities", f"-s3.key.file={self.scratch}/key",
                  f"-s3.cert.file={self.scratch}/certificate", f"-filer.localSocket={self.scratch}/filer"]
        words = self.cluster.argv("run", "--", *cgroups.joined([group], [str(word) for word in server]))
        with (self.scratch / "log").open("wb") as log:
            self.process = subprocess.Popen(words, stdout=log, stderr=log, start_new_session=True)
        expect(wait_for(self.accepts_files, HANGS), "SeaweedFS does not start")

    def accepts_files(self) -> bool:
        """The first file also makes the bucket."""
        with suppress(OSError, Failed):
            self.ask("PUT", "first", b"file")
            return b"S3 API Server" in (self.scratch / "log").read_bytes()
        return False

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
        """SeaweedFS leaves a volume read-only after a failed write, until it starts again."""
        with super().full():
            yield
        self.start()

    def mistakes(self) -> dict[str, Fault]:
        return {"does not know the access key": self.set_to(pgmahout_backup_key="ANOTHER"),
                "rejects the secret key": self.set_to(pgmahout_backup_secret="Not-the-one-of-the-store"),
                "no such bucket": self.set_to(pgmahout_backup_target=f"https://{self.DOMAIN}:{self.PORT}/gone",
                                              pgmahout_backup_key="key-of-reader")}


class BackupHost(OnOwnHost):
    """A directory that pgBackRest reaches by SSH."""

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.root = Lab(cluster.name).root / "hosts" / self.NAME / "root/srv/backups"

    def settings(self) -> dict[str, str]:
        return {"pgmahout_backup_target": f"ssh://{self.ADDRESS}:2222/srv/backups"}

    def running(self) -> Fault:
        return nullcontext()

    def reading(self) -> tuple[dict[str, str], tuple[str, ...]]:
        """A copy of the directory stands in for a mount."""
        shutil.rmtree(self.disk / "mounted", ignore_errors=True)
        shutil.copytree(self.root, self.disk / "mounted")
        must("chmod", "-R", "a=rX", self.disk / "mounted")
        return {}, ("--repository", "/srv/shared/mounted")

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


class NearAndFar(Place):
    """A directory, and a backup host as the second repository."""

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.far = BackupHost(cluster)

    def settings(self) -> dict[str, str]:
        return super().settings() | {"pgmahout_second_backup_target": self.far.settings()["pgmahout_backup_target"]}


PLACES = {"s3": ObjectStore, "path": Place, "host": BackupHost, "two": NearAndFar}
