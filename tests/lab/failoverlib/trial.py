"""One scenario: load, fault, healing, audit; and what must hold afterwards."""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path

from failoverlib import health
from failoverlib.cluster import AS_POSTGRES, HANGS, Cluster, Failed, wait_for
from failoverlib.phases import phase
from failoverlib.watch import Watch, journal_of, writer
from ledgerlib import audit, writers
from ledgerlib.receipts import Receipts, read

LOAD_SECONDS = 4.0
# How long writes must have succeeded before the next step.
STEADY_SECONDS = 3.0


@dataclass(frozen=True)
class Patience:
    """Seconds until clients must write again (flow) and the cluster must be healthy (heal). `hold`, if set, overrides
    the duration of the faults in files. Clients write for `load` seconds before the scenario."""

    flow: float = HANGS
    heal: float = HANGS
    hold: float | None = None
    load: float = LOAD_SECONDS


@dataclass
class Figures:
    """Seconds; None where it did not happen."""

    gap: float
    gap_open: bool
    acknowledged: int
    promoted: float | None = None
    call_to_primary: float | None = None
    call_to_write: float | None = None
    other_streams: float | None = None
    returned_streams: float | None = None
    healed: float | None = None
    lost: int = 0
    doubled: int = 0
    beside: int = 0  # writes that were acknowledged beside another writer
    gap_by_route: dict[str, float] = field(default_factory=dict)  # of the further clients


def told(figures: Figures) -> str:
    """The figures as text."""
    words = {"promoted": "promoted after", "call_to_primary": "primary after the call",
             "call_to_write": "written after the call",
             "other_streams": "other standby after promotion",
             "returned_streams": "returned node after", "healed": "healed after"}
    parts = [f"gap {figures.gap:.2f} s{' and not over' if figures.gap_open else ''}",
             f"{figures.acknowledged} acknowledged"]
    return ", ".join(parts + [f"{text} {value:.2f} s" for key, text in words.items()
                              if (value := getattr(figures, key)) is not None])


@dataclass
class Outcome:
    """The result of one trial; it passed if `wrong` is empty."""

    name: str
    figures: Figures
    wrong: list[str] = field(default_factory=list)
    errors: Counter[str] = field(default_factory=Counter)


class Trial:
    """What a scenario works with: the nodes' roles, and methods to inject faults and to wait."""

    def __init__(self, cluster: Cluster, watch: Watch, patience: Patience) -> None:
        self.cluster = cluster
        self.watch = watch
        self.patience = patience
        self.primary = cluster.primary()
        self.leader = cluster.leader()
        self.standbys = cluster.others(self.primary, cluster.witness)
        self.began = time.monotonic()
        self.faulted = 0.0
        self.broken = 0.0
        self.repaired = 0.0
        self.returning = ""
        self.given_up = (0.0, 0.0)  # a restore has taken back the rows that were acknowledged between these times
        self.wrong: list[str] = []

    def note(self, text: str) -> None:
        print(f"      {time.monotonic() - self.began:6.1f} s  {text}", flush=True)

    def kept(self, acknowledged: dict[int, float]) -> dict[int, float]:
        return {row: at for row, at in acknowledged.items() if not self.given_up[0] < at < self.given_up[1]}

    def bystander(self) -> str:
        """A standby that does not lead."""
        return next(host for host in self.standbys if host != self.leader)

    def fault(self, text: str, action: Callable[[], object]) -> None:
        """Times count from the first fault. The action may take a while to break anything."""
        self.note(text)
        self.faulted = self.faulted or time.monotonic()
        action()
        self.broken = time.monotonic()

    def repair(self, host: str, text: str, action: Callable[[], object]) -> None:
        """Ends a fault as a technician would, without informing PostgreSQL or Pgpool-II."""
        self.note(text)
        self.repaired, self.returning = time.monotonic(), host
        action()

    def power_off(self, *hosts: str) -> None:
        self.fault(f"power loss of {' '.join(hosts)}", lambda: self.cluster.lab("kill", *hosts))

    def boot(self, host: str) -> None:
        self.repair(host, f"boot of {host}", lambda: self.cluster.lab("boot", host))
        self.watch.probe(host)

    def wait_for_writes(self, seconds: float = 0) -> None:
        """Waits until writes succeed again. A timeout is recorded as a failure, and the trial continues."""
        seconds = seconds or self.patience.flow
        begun = max(self.broken, time.monotonic() - STEADY_SECONDS)
        if wait_for(lambda: self.watch.writing_since(begun, STEADY_SECONDS), seconds):
            return self.note("writes flow")
        self.wrong.append(f"no writes for {seconds:.0f} s")
        self.note(self.wrong[-1])


Scenario = Callable[[Trial], None]


@phase("arranging")
def settle(cluster: Cluster, leader: str) -> None:
    """Moves the leader and the virtual IP to where the scenario needs them; raises Failed if the cluster is unhealthy."""
    def healthy(when: str) -> None:
        if wrong := health.wait_healthy(cluster, HANGS):
            raise Failed(f"not well {when}: {'; '.join(wrong)}")
    healthy("to begin with")
    if not leader:
        return
    primary = cluster.primary()
    on_primary = cluster.leader() == primary
    if on_primary != (leader == "primary"):
        cluster.move_leader(primary if leader == "primary" else cluster.others(primary)[0])
        healthy("after the leader moved")
    cluster.move_address(primary if cluster.stack == "patroni" else cluster.leader())


@phase("clients and audit")
def play(cluster: Cluster, name: str, scenario: Scenario, directory: Path,
         patience: Patience = Patience(), routes: tuple[str, ...] = ("haproxy",)) -> Outcome:
    """Runs one scenario against a healthy cluster. A further client writes by each of the routes."""
    directory.mkdir(parents=True)
    run_name = f"{name}-{time.time():.0f}"
    wall = time.time()
    with ExitStack() as running:
        for route in routes:
            running.enter_context(writer(cluster, directory / route, f"{run_name}-{route}", *cluster.routes[route]))
        watch = running.enter_context(Watch(cluster, directory, run_name))
        if not wait_for(lambda: (directory / "receipts").exists()
                        and watch.writing_since(0, min(STEADY_SECONDS, patience.load)), HANGS):
            raise Failed("no writes through the virtual IP to begin with")
        trial = Trial(cluster, watch, patience)
        time.sleep(max(0.0, patience.load - STEADY_SECONDS))
        with phase("scenario"):
            scenario(trial)
        with phase("healing"):
            left = health.wait_healthy(cluster, trial.patience.heal)
        healed = None if left else time.monotonic()
        trial.note("not healed" if left else "healed")
        trial.wait_for_writes(0 if healed else 10)
    trial.wrong += [f"not healed: {'; '.join(left)}"] if left else []
    gaps = {route: _judge_route(trial, route, f"{run_name}-{route}", read(directory / route)) for route in routes}
    outcome = _judge(trial, name, run_name, healed, wall)
    outcome.figures.gap_by_route = gaps
    return outcome


def _judge_route(trial: Trial, route: str, run_name: str, told: Receipts) -> float:
    """The same guarantees hold for a further client. Returns its longest gap."""
    found = _audit(trial, run_name, told)
    gap = told.longest().seconds
    trial.note(f"by {route}: gap {gap:.2f} s, {found}")
    if found.lost:
        trial.wrong.append(f"{len(found.lost)} rows lost that were acknowledged by {route}")
    return gap


def _judge(trial: Trial, name: str, run_name: str, healed: float | None, wall: float) -> Outcome:
    receipts, samples = trial.watch.receipts(), trial.watch.samples()
    found = _audit(trial, run_name, receipts)
    trial.note(f"audit: {found}")
    if found.lost:
        since = [receipts.acknowledged[number] - trial.faulted for number in found.lost]
        trial.wrong.append(f"{len(found.lost)} acknowledged rows lost, acknowledged "
                           f"{min(since):+.2f} to {max(since):+.2f} s from the fault")
    if found.duplicates:
        trial.wrong.append(f"{len(found.duplicates)} rows twice")
    beside = writers.two_writers(samples)
    trial.wrong += [f"two writers: {each}" for each in beside]
    for node, count in writers.late(samples).items():
        trial.note(f"{node} answered {count} writes after another had begun to write")
    for one, other, begun, ended in writers.two_primaries(samples):
        trial.note(f"{one} and {other} were both out of recovery for {ended - begun:.2f} s")
    trial.wrong += _unheard(trial, samples, healed is not None)
    figures = _figures(trial, receipts, samples, healed, wall)
    figures.lost, figures.doubled = len(found.lost), len(found.duplicates)
    figures.beside = sum(each.count for each in beside)
    return Outcome(name, figures, trial.wrong, receipts.errors)


def _unheard(trial: Trial, samples: writers.Samples, healed: bool) -> list[str]:
    """A probe without answers proves nothing: each must have answers before the fault and after recovery."""
    wrong = [f"the probe of {host} had no answer before the fault" for host, found
             in samples.items() if not _answered(found, 0, trial.faulted)]
    if healed:
        wrong += [f"the probe of {host} has no answer in the end" for host, found
                  in samples.items() if not found
                  or not _answered(found, found[-1].ended - 5, float("inf"))]
    if not writers.acknowledged(samples[trial.primary]):
        wrong.append("the probe saw no write of the primary")
    return wrong


def _answered(samples: list[writers.Sample], since: float, until: float) -> bool:
    return any(each.kind == "role" and each.outcome == "yes" for each in samples
               if since < each.begun and each.ended < until)


def _audit(trial: Trial, run_name: str, receipts: Receipts) -> audit.Audit:
    cluster, statement = trial.cluster, audit.STATEMENT.format(run=run_name)

    def rows(host: str) -> list[int] | None:
        try:
            return [int(line) for line in cluster.psql(host, "ledger", statement).splitlines()]
        except Failed:
            return None
    answers = dict(zip(cluster.backends, cluster.everywhere(rows, cluster.backends)))
    served = _served(cluster)

    def answered() -> bool:
        answers[served] = rows(served)
        return answers[served] is not None
    # Without its answer every row would count as lost.
    if served and answers[served] is None:
        wait_for(answered, HANGS)
    return audit.judge(trial.kept(receipts.acknowledged), served, answers)


def _served(cluster: Cluster) -> str:
    """The node that serves clients: the only primary, or the primary on the newest timeline."""
    ask = "SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)"
    found: list[str] = []
    # On a busy machine the first query may time out.
    wait_for(lambda: bool(found.extend(cluster.primaries()) or found), HANGS)
    timelines = {host: cluster.try_on(host, *AS_POSTGRES, "psql", "-XAtq", "-c", ask)
                 for host in found}
    return max(timelines, key=lambda host: timelines[host], default="")


def _figures(trial: Trial, receipts: Receipts, samples: writers.Samples, healed: float | None,
             wall: float) -> Figures:
    longest = receipts.longest()
    figures = Figures(longest.seconds, longest.open, len(receipts.acknowledged))
    if healed:
        figures.healed = healed - max(trial.repaired, trial.faulted)
    won = _promotion(trial, samples)
    if won is None:
        if trial.returning:
            figures.returned_streams = _streams(trial, samples, trial.returning, trial.primary,
                                                trial.repaired)
        return figures
    winner, promoted, wrote = won
    figures.promoted = promoted - trial.faulted
    others = [streams for host in trial.cluster.others(winner, trial.primary)
              if (streams := _streams(trial, samples, host, winner, promoted)) is not None]
    figures.other_streams = max(others, default=None)
    if trial.returning and trial.returning != winner:
        figures.returned_streams = _streams(trial, samples, trial.returning, winner,
                                            trial.repaired)
    if called := _called(trial, wall):
        figures.call_to_primary = promoted - called
        figures.call_to_write = wrote - called if wrote else None
    return figures


def _promotion(trial: Trial, samples: writers.Samples) -> tuple[str, float, float | None] | None:
    """The first node promoted after the fault, when that was seen, and when it first wrote."""
    seen = {host: moment.ended for host in trial.standbys if (moment := writers.first(
        (each for each in samples[host] if each.primary), trial.faulted))}
    if not seen:
        return None
    winner = min(seen, key=lambda host: seen[host])
    wrote = writers.first(writers.acknowledged(samples[winner]), trial.faulted)
    return winner, seen[winner], wrote.ended if wrote else None


def _streams(trial: Trial, samples: writers.Samples, host: str, source: str,
             since: float) -> float | None:
    """How long after a moment a host first streamed from another."""
    node = trial.cluster.node(source)
    moment = writers.first((each for each in samples.get(host, []) if each.kind == "role"
                            and each.sender in (node.name, node.address)), since)
    return moment.ended - since if moment else None


CALL = re.compile(r"^(\d+\.\d+) .*pgmahout-failover\[")


def calls_of_failover(cluster: Cluster, host: str, since: float) -> list[float]:
    """Wall clock times at which the failover executable logged on a host since then."""
    return [float(found[1]) for line in journal_of(cluster, host, since)
            if (found := CALL.match(line))]


def _called(trial: Trial, wall: float) -> float | None:
    """When the failover executable first logged, on the monotonic clock."""
    offset = time.time() - time.monotonic()
    times = [at - offset for host in trial.cluster.names
             for at in calls_of_failover(trial.cluster, host, wall)]
    return min((at for at in times if at > trial.faulted), default=None)
