"""Small programs that write by real drivers, and what they report."""

from __future__ import annotations

import re
import signal
import subprocess
import threading
import time
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from failoverlib.cluster import HANGS, LEDGER_PASSWORD, ROOT, Cluster, Failed, run, wait_for
from failoverlib.operations import pgmahout

SOURCES = ROOT / "tests/lab/drivers"
WORKPLACE = ROOT / "build/drivers"
# The packages of the drivers are for Debian's own.
PYTHON = "/usr/bin/python3"
JARS = ":".join(f"/usr/share/java/{name}.jar" for name in ("postgresql", "HikariCP", "slf4j-api", "slf4j-nop"))
# Each driver's program, and the row of `pgmahout status --connect` that it takes.
DRIVERS = {
    "psycopg": ((PYTHON, SOURCES / "psycopg_client.py", "psycopg"), "libpq"),
    "psycopg2": ((PYTHON, SOURCES / "psycopg_client.py", "psycopg2"), "libpq"),
    "asyncpg": ((PYTHON, SOURCES / "asyncpg_client.py"), "asyncpg"),
    "pgjdbc": (("java", "-Xmx192m", "-XX:TieredStopAtLevel=1", "-cp", f"{WORKPLACE}:{JARS}", "Client"), "Java"),
    "pgx": ((WORKPLACE / "client",), "Go"),
    "node-postgres": (("node", WORKPLACE / "client.js"), "node-postgres"),
    "PDO": (("php", SOURCES / "client.php"), "libpq"),
    "Ruby pg": (("ruby", SOURCES / "client.rb"), "libpq"),
}
URL = f"postgres://ledger@{Cluster.vip}:5000/ledger"
# No more than the driver needs to connect.
PLAIN = {
    "libpq": f"host={Cluster.vip} port=5000 dbname=ledger user=ledger",
    "Java": f"jdbc:postgresql://{Cluster.vip}:5000/ledger",
    "Go": URL,
    "node-postgres": f'{{connectionString: "{URL}"}}',
    "asyncpg": f'"{URL}"',
}


def printed(cluster: Cluster, *options: str) -> dict[str, str]:
    """The connection strings that bootstrap ends with, by row."""
    said = pgmahout(cluster, "status", "--connect", *options).said.replace("********", LEDGER_PASSWORD)
    rows = {name.strip(): words for name, words in re.findall(r"^  (\S.{13}) (.*)", said, re.M)}
    if not rows.keys() >= PLAIN.keys():
        raise Failed(f"no connection strings in: {said}")
    return rows | {"libpq": rows["libpq"].removeprefix("psql ").strip('"')}


def build() -> None:
    """What has to be compiled or comes from npm."""
    WORKPLACE.mkdir(parents=True, exist_ok=True)
    (WORKPLACE / "client.js").write_bytes((SOURCES / "client.js").read_bytes())
    for words in (["javac", "-cp", JARS, "-d", str(WORKPLACE), str(SOURCES / "Client.java")],
                  ["env", "GO111MODULE=off", "GOPATH=/usr/share/gocode", "go", "build", "-o", str(WORKPLACE / "client"),
                   str(SOURCES / "client.go")],
                  ["npm", "install", "--no-fund", "--no-audit", "--prefix", str(WORKPLACE), "pg@8"]):
        done = run(*words)
        if done.returncode != 0:
            raise Failed(f"{' '.join(words)}: {done.stdout}")


class Client:
    """A program that writes, and its answers with their times."""

    def __init__(self, cluster: Cluster, driver: str, kind: str, strings: dict[str, str],
                 directory: Path = WORKPLACE, environment: Iterable[str] = ()) -> None:
        self.driver = driver
        self.kind = kind
        self.told: list[tuple[float, bool, str]] = []
        self._acknowledged: set[tuple[str, str]] = set()
        self._starts = 0
        program, row = DRIVERS[driver]
        self._words = strings[row]
        # The lab's password, which is no secret.
        self._argv = cluster.argv("run", "--", "env", "-C", directory, "PGUSER=ledger",
                                  f"PGPASSWORD={LEDGER_PASSWORD}", *environment, *program)
        self.start()

    def __str__(self) -> str:
        return f"{self.driver}, {self.kind}"

    def start(self) -> None:
        """Under a new name, because its numbers begin again."""
        self._starts += 1
        name = f"{self} {self._starts}"
        self.process = subprocess.Popen([*self._argv, name, self._words], stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT, text=True)
        threading.Thread(target=self._listen, args=(self.process, name), daemon=True).start()

    def _listen(self, process: subprocess.Popen, name: str) -> None:
        for line in process.stdout:
            if line.startswith("ok "):
                self._acknowledged.add((name, line.split()[1]))
            self.told.append((time.monotonic(), line.startswith("ok "), line.strip()))

    def pause(self) -> None:
        self.process.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        self.process.send_signal(signal.SIGCONT)

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()

    def written_since(self, moment: float) -> bool:
        return any(when > moment and well for when, well, _ in self.told[-20:])

    def gap(self, begun: float, ended: float) -> float:
        """The longest time without a write, in seconds."""
        times = [when for when, well, _ in self.told if well and when < ended]
        return max((later - before for before, later in zip(times, times[1:]) if later > begun), default=0.0)

    def errors(self, begun: float, ended: float) -> str:
        found = Counter(text.split(maxsplit=1)[1] for when, _, text in self.told
                        if begun < when < ended and text.startswith("no "))
        return ", ".join(f"{code} {count}" for code, count in found.most_common())

    def acknowledged(self) -> set[tuple[str, str]]:
        """The client's name and the number of each row."""
        return set(self._acknowledged)


@contextmanager
def running(clients: Iterable[Client]) -> Iterator[list[Client]]:
    started: list[Client] = []
    try:
        started.extend(clients)
        yield started
    finally:
        for client in started:
            client.stop()


def expect_writes(clients: Iterable[Client], seconds: float = HANGS) -> None:
    """Each of them gets a row acknowledged from now on."""
    now = time.monotonic()
    for client in clients:
        if not wait_for(lambda client=client: client.written_since(now), seconds, 0.1):
            raise Failed(f"{client} does not write: {[text for _, _, text in client.told[-3:]]}")
