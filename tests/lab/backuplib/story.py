"""A cluster with backups and a table of numbered rows ("chapters"); each has a moment at which it was the newest."""

import json
import os
import re
import signal
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from backuplib.places import PLACES, Place, expect
from failoverlib import health, kinds, watch
from failoverlib.cluster import AS_POSTGRES, HANGS, Cluster, Node, wait_for
from failoverlib.operations import PGMAHOUT, REFUSED, Ended, invalid, pgmahout
from lablib import cgroups
from lablib.lab import Lab
from lablib.systems import SYSTEM
from ledgerlib import receipts

SETTINGS = 'pgmahout_monitoring: "off"\npgmahout_postgresql_settings: {wal_level: logical}\n'
CHAPTERS = "select chapter from story order by 1"
# The timers come every quarter of an hour, whatever a story does then.
TIMERS_WORK = ("another backup is running", "another restore beside the data is running")


def in_words(moment: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M:%SZ", time.gmtime(moment))


class Story:
    def __init__(self, cluster: Cluster, place: Place) -> None:
        self.cluster = cluster
        self.place = place
        self.home = SYSTEM.home
        self.unit = cluster.unit
        self.told: list[int] = []

    def sql(self, statement: str) -> str:
        return self.cluster.sql(self.cluster.primary(), statement)

    def tell(self) -> tuple[str, list[int]]:
        """Adds a chapter. Returns a moment at which it was the newest, and all chapters at that moment."""
        self.told = [*self.told, int(time.time())]
        self.sql(f"insert into story values ({self.told[-1]})")
        moment = int(time.time()) + 1
        time.sleep(moment + 0.1 - time.time())
        return in_words(moment), self.told

    def command(self, *words: str, code: int = 0, says: str = "") -> Ended:
        ended = pgmahout(self.cluster, *words, seconds=1800)
        patience = time.monotonic() + HANGS
        while ended.code == REFUSED != code and any(work in ended.said for work in TIMERS_WORK) and time.monotonic() < patience:
            time.sleep(2)
            ended = pgmahout(self.cluster, *words, seconds=1800)
        print(f"      {' '.join(words)} ({ended.seconds:.0f} s): {ended.said.strip().splitlines()[-1]}", flush=True)
        expect(ended.code == code and says in ended.said, f"{' '.join(words)} ended with {ended.code}: {ended.said}")
        return ended

    @contextmanager
    def begun(self, *words: str, until: str = "") -> Iterator[subprocess.Popen[str]]:
        """Starts a command, and yields it once it has printed `until`."""
        with subprocess.Popen(self.cluster.argv("run", "--", PGMAHOUT, *words, "-i", self.cluster.inventory),
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
            assert process.stdout
            said = ""
            while until not in said:
                line = process.stdout.readline()
                expect(line, f"{' '.join(words)} never said {until!r}: {said}")
                said += line
            yield process
            if not process.stdout.closed:
                process.communicate()

    def listed(self) -> dict:
        ended = pgmahout(self.cluster, "backup", "list", "--json")
        expect(ended.code == 0 and not invalid(ended, "backups.json"), f"backup list: {ended.said}")
        return ended.document()

    def await_words(self, command: str, words: str) -> None:
        said = ""

        def are_said() -> bool:
            nonlocal said
            said = " ".join(pgmahout(self.cluster, *command.split()).said.split())
            return words in said

        expect(wait_for(are_said, HANGS, 2), f"{command} does not say {words!r}: {said}")

    def await_health(self) -> None:
        wrong = health.wait_healthy(self.cluster, HANGS)
        expect(not wrong, f"not well: {'; '.join(wrong)}")

    def await_wal(self) -> None:
        """Waits until all completed WAL has reached the repository."""
        waiting = ("find", f"{self.home}/data/pg_wal/archive_status", f"{self.home}/archive/waiting", "-type", "f",
                   "-not", "-name", "*.done")
        primary = self.cluster.primary()
        expect(wait_for(lambda: not self.cluster.on(primary, *waiting) and not any(self.cluster.everywhere(
            lambda host: self.cluster.try_on(host, "ls", waiting[2]))), HANGS, 1), "WAL still waits")

    def fill_wal(self, files: int) -> None:
        self.sql("select pg_logical_emit_message(false, '', ''); select pg_switch_wal();" * files)

    def numbers_at(self, *target: str, statement: str = CHAPTERS, database: str = "postgres") -> list[int]:
        """Restores that target beside the cluster, and returns the numbers that the statement finds there."""
        directory = f"{self.home}/aside"
        host = re.findall(r"^on (\S+) a server is running", self.command("restore", "--aside", directory, *target).said, re.M)[0]
        found = self.cluster.on(host, *AS_POSTGRES, "psql", "-XAtq", "-h", directory, "-d", database, "-c", statement)
        self.cluster.on(host, *AS_POSTGRES, f"/usr/lib/postgresql/{SYSTEM.postgresql}/bin/pg_ctl", "-D", directory,
                        "-m", "immediate", "stop")
        self.cluster.on(host, "rm", "-r", directory)
        return [int(line) for line in found.splitlines()]

    def expect_everywhere(self, chapters: list[int]) -> None:
        self.await_health()
        seen: list[str] = []

        def all_have_them() -> bool:
            seen[:] = self.cluster.everywhere(lambda host: self.cluster.sql(host, CHAPTERS))
            return all(each.split() == [str(chapter) for chapter in chapters] for each in seen)

        expect(wait_for(all_have_them, HANGS, 2), f"not {chapters} everywhere: {seen}")
        self.told = chapters

    @contextmanager
    def client(self) -> Iterator[Path]:
        """A client that writes at port 5000 meanwhile; its receipts file is named after its run."""
        notes = self.place.scratch / f"run{time.time_ns()}"
        with watch.writer(self.cluster, notes, notes.name, self.cluster.vip, 5000):
            yield notes

    def await_writes(self, notes: Path) -> None:
        now = time.monotonic()
        expect(wait_for(lambda: receipts.read(notes).first_after(now + 1) is not None, HANGS), "nobody can write")

    def kill_agents(self, host: str) -> int:
        """Returns how many were killed. Kills from outside, because entering the host takes longer than some steps."""
        killed = 0
        for number in cgroups.pids(cgroups.group(f"{Lab(self.cluster.name).prefix}/host:{host}")):
            with suppress(OSError):
                if Path(f"/proc/{number}/cmdline").read_bytes().startswith(b"/usr/libexec/pgmahout/node"):
                    os.kill(number, signal.SIGKILL)
                    killed += 1
        return killed


def bare_hosts(place: str, spare: Sequence[Node] = ()) -> kinds.Kind:
    """Their inventory names a repository of that kind. The `spare` hosts belong to no cluster."""
    def describe() -> Cluster:
        cluster = kinds.reference(SETTINGS)
        hosts = {node.name: {"ansible_host": node.address} for node in spare}
        (cluster.inventory / "spare.yml").write_text(json.dumps({"spare": {"hosts": hosts}}), "utf-8")
        cluster.place = PLACES[place](cluster)
        cluster.place.configure()
        return cluster

    return kinds.Kind(describe)


@contextmanager
def story_of(cluster: Cluster) -> Iterator[Story]:
    """Its repository runs meanwhile."""
    place = cluster.place or Place(cluster)
    place.introduce()
    with place.running():
        yield Story(cluster, place)
