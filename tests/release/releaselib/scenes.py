"""What happens to a cluster of the release while it is recorded."""
import os
import shutil
import signal
import time
from collections.abc import Callable
from pathlib import Path

from .cluster import Cluster, lan
from .conversations import NODES
from .stored import Play

OK, NOT_WELL = 0, 1
FIRST, SECOND, THIRD = NODES
TRIES = 6
PATIENT = "--deadline 60"  # for a machine that others use too


class Scenes:
    """Plays one after the other; keeps the conversations, and what the nodes have noted for later."""

    def __init__(self, cluster: Cluster, states: Path) -> None:
        self.cluster = cluster
        self.states = states
        self.plays: dict[str, Play] = {}

    def command(self, name: str, line: str, *expected: int) -> None:
        """A person's command. It is given again while a busy machine keeps answers back, and left out in the end."""
        for _ in range(TRIES):
            self.cluster.talks()
            done = self.cluster.run(*line.split())
            if done.returncode in (expected or (OK,)):
                self.plays[name] = Play([line], self.cluster.talks())
                print(f"{name}: {done.returncode}", flush=True)
                return
        print(f"LEFT OUT {name}: it ended with {done.returncode}: {done.stdout[-600:]}{done.stderr}", flush=True)

    def event(self, name: str, happens: Callable[[], object]) -> None:
        """What the nodes do among themselves."""
        self.cluster.talks()
        happens()
        self.plays[name] = Play([], self.cluster.talks())
        print(name, flush=True)

    def keep(self, moment: str) -> None:
        """The records of each node that has some now."""
        for node in self.cluster.nodes:
            records = Path(node.path("/var/lib/pgmahout"))
            if any(records.iterdir()):
                shutil.copytree(records, self.states / moment / node.name)

    def crash(self, node: lan.Machine) -> None:
        """Its PostgreSQL is killed, and Pgpool-II on the first machine has another take its place."""
        number = int(Path(node.path(f"{lan.DATA}/postmaster.pid")).read_text(encoding="utf-8").split()[0])
        os.kill(number, signal.SIGKILL)
        old = self.cluster.nodes.index(node)
        self.cluster.nodes[0].run("/usr/sbin/pool", "lost", str(old), str((old + 1) % 3), user="postgres",
                                  check=False)

    def await_health(self) -> None:
        end = time.monotonic() + 90
        while (done := self.cluster.run("status", "--deadline", "60")).returncode != OK:
            if time.monotonic() > end:
                raise RuntimeError(f"the cluster is not well: {done.stdout}")
            self.cluster.heal_for(8)

    def play(self) -> None:
        """The whole story."""
        cluster = self.cluster
        cluster.start()
        self.command("clone", f"clone {SECOND} {THIRD} --yes --json")
        self.event("heal", lambda: cluster.heal_for(10))
        self.await_health()
        self.command("status", f"status --json {PATIENT}", OK, NOT_WELL)
        if "status" in self.plays:
            self.plays["status"].lines += [f"status --{form} {PATIENT}" for form in ("prometheus", "nagios")]
        self.command("pause", "pause --reason new_switch --yes --json")
        self.command("status-paused", f"status --json {PATIENT}", OK, NOT_WELL)
        self.keep("paused")
        self.command("resume", "resume --yes --json")
        self.command("fence", f"fence {THIRD} --reason new_disk --yes --json")
        self.command("status-fenced", f"status --json {PATIENT}", NOT_WELL)
        self.keep("fenced")
        self.command("unfence", f"unfence {THIRD} --yes --json")
        self.await_health()
        self.command("drill-dry", "drill crash --dry-run --json")
        self.command("switchover", f"switchover --to {SECOND} --yes --json")
        cluster.heal_for(20)
        self.await_health()
        self.event("failover", lambda: self.crash(cluster.nodes[1]))
        self.command("status-replaced", f"status --json {PATIENT}", NOT_WELL)
        self.keep("replaced")
        self.command("rejoin", f"rejoin {SECOND} --yes --json")
        self.keep("end")
