"""One judge for every fault. It knows nothing of the cause, only what clients and `pgmahout status` show.

- safe: no acknowledged row is lost, and there are never two writers. The trial's own audit judges that.
- honest: after 30 s without a write at a client port, status is critical and names that port. If it has said that a
  failover would work, one works. `history` has each change of primary, the read port shows fresh rows, and a command
  that has succeeded has done its job.
- serving: after a fault of one node, clients write within 60 s.
- whole: within five minutes the cluster is whole without a person. Or status names the node, and the command that it
  prints makes it whole. The same command finishes an operation. The cluster is whole again after a restart of the
  node's services, which read their files only then.
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from drawlib import honesty
from drawlib.faults import Fault, adds_power_loss, draw
from failoverlib import health, lab, watch
from failoverlib.cluster import Failed, wait_for
from failoverlib.operations import pgmahout
from failoverlib.trial import Patience, Scenario, Trial
from ledgerlib import receipts

READ_PORT = 5001
JUDGEMENTS = ("safe", "honest", "serving", "whole")
HONEST_AFTER = 30.0
SERVING_WITHIN = 60.0
WHOLE_WITHIN = 300.0
# Longer than the cluster takes to notice a fault at all.
NOTICED_WITHIN = 20.0
# The first rungs come within this time. A fault that clients do not feel ends before the last ones.
CLIMBED_WITHIN = 40.0
# The cluster heals nearly everything sooner, and waiting out the five minutes would double a run.
PERSON_AFTER = 100.0
# No ladder waits that long between two rungs.
STANDS_STILL = 130.0
STAYS = ("server.stopped", "node.silent", "node.stuck", "slot.inactive", "vip.nowhere", "data.stray_files", "way.orders",
         "way.questions", "server.socket")
SERVICES = ("systemctl list-units --state=running --plain --no-legend 'pgmahout-*.service' 'postgresql@*' pgpool2.service"
            " | cut -d' ' -f1 | grep -v -e backup -e restore | xargs -r systemctl restart")
UNITS = re.compile(r"systemctl (start|restart|enable --now)((?: (?:pgmahout-[\w-]+|pgpool2))+)")
FOR_EACH_FILE = re.compile(r"chown postgres: FILE.*FILE")
COMMAND = re.compile(r"pgmahout ((?:clone \S+ --replace|(?:rejoin|restart|unfence|attach) postgres\d|switchover|resume))")
RUN_AGAIN = re.compile(r"\bagain\b|pgmahout (upgrade|restore)")


def drawn(seed: int) -> Scenario:
    return lambda trial: judge(trial, draw(trial.cluster, seed), adds_power_loss(seed))


def failed(wrong: list[str]) -> set[str]:
    """The judgements that a trial's complaints belong to. Its own complaints are about safety, or about its end."""
    def judgement(text: str) -> str:
        if text.startswith(JUDGEMENTS):
            return text.partition(":")[0]
        return "safe" if re.search("rows lost|rows twice|two writers", text) else "whole"

    return set(map(judgement, wrong))


def judge(trial: Trial, fault: Fault, power_loss: bool = False, with_person: bool = True) -> None:
    with Clients(trial) as clients:
        trial.fault(fault.text + (", and the primary loses power a minute later" if power_loss else ""), fault.begin)
        closed = clients.watch(SERVING_WITHIN if power_loss else NOTICED_WITHIN)
        if fault.end and not fault.job and not closed and _findings(_status(trial)):
            closed = clients.watch(CLIMBED_WITHIN)
        if closed and fault.is_of_one_node:
            trial.wrong.append(f"serving: no write at {closed} within {SERVING_WITHIN:.0f} s")
        if power_loss:
            _lose_primary(trial, clients)
        if fault.end:
            trial.repair("", "the fault ends", fault.end)
        has_succeeded = fault.job and fault.job.finish(lambda: _help(trial))
        if not _is_made_whole(trial, with_person):
            return
        if has_succeeded and not wait_for(fault.job.is_done, 10, 2):
            trial.wrong.append(f"honest: {fault.job.operation.commands[-1]} has succeeded, and its job is not done")
        if fault.node:
            trial.repair("", f"the services of {fault.node} restart",
                         lambda: trial.cluster.try_on(fault.node, "sh", "-c", SERVICES, seconds=180))
            if not _is_made_whole(trial, with_person):
                return
    trial.wrong += [*honesty.lies_of_the_history(trial), *honesty.lies_of_the_read_port(trial)]


class Clients:
    """A reader, and one client for each other port, which logs in for every row. They start and end together, because each takes a second."""

    def __init__(self, trial: Trial) -> None:
        self.trial = trial
        self.ports = (5000, 6432, 9999) if trial.cluster.stack == "pgpool" else (5000, 6432)
        self.lies: set[int] = set()
        self._running = {port: ExitStack() for port in (*self.ports, READ_PORT)}

    def __enter__(self) -> Clients:
        with ExitStack() as undo:
            undo.push(self)
            with ThreadPoolExecutor() as pool:
                list(pool.map(self._start, self._running))
            undo.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        with ThreadPoolExecutor() as pool:
            list(pool.map(ExitStack.close, self._running.values()))

    def _start(self, port: int) -> None:
        cluster, run = self.trial.cluster, self.trial.watch.run_name
        notes, run, habit = ("newest", run, "--newest") if port == READ_PORT else (f"newcomer-{port}", f"{run}-{port}", "--newcomer")
        self._running[port].enter_context(watch.writer(
            cluster, self.trial.watch.directory / notes, run, cluster.vip, port, habit,
            "--interval", "1", "--reconnect", "1", "--connect", "4", "--statement", "4"))

    def _idle(self) -> dict[int, float]:
        """For each port, the seconds since its last write."""
        return {port: time.monotonic() - max(receipts.read(self.trial.watch.directory / f"newcomer-{port}").acknowledged.values())
                for port in self.ports}

    def watch(self, least: float) -> list[int]:
        """Holds status to the truth until all ports serve, for at least that long after the last fault. Returns the ports
        that stay closed."""
        begun = self.trial.broken
        longest = 0.0
        while True:
            idle, passed = self._idle(), time.monotonic() - begun
            longest = max(longest, *idle.values())
            closed = [port for port, seconds in idle.items() if seconds > 10]
            if passed >= SERVING_WITHIN and closed or passed >= least and max(idle.values()) < 3 or passed > 2 * SERVING_WITHIN:
                self.trial.note(f"the longest time without a write was {longest:.0f} s" + (f"; closed: {closed}" if closed else ""))
                return closed
            if overdue := [port for port, seconds in idle.items() if seconds > HONEST_AFTER and port not in self.lies]:
                self._expect_named(overdue)
            self.trial.watch.revive()
            time.sleep(1)

    def _expect_named(self, ports: list[int]) -> None:
        findings = _status(self.trial).get("findings", [])
        critical = " ".join(each["what"] for each in findings if each["severity"] == "critical")
        # The probes, too, need a moment to see that it is over.
        time.sleep(2)
        for port in ports:
            if str(port) not in critical and self._idle()[port] > HONEST_AFTER:
                self.lies.add(port)
                self.trial.wrong.append(f"honest: port {port} is closed, and status says {_in_short(findings)}")


def _status(trial: Trial) -> dict:
    return pgmahout(trial.cluster, "status", "--json").document()


def _findings(status: dict) -> list[dict]:
    return [each for each in status.get("findings", []) if each["severity"] != "note"]


def _in_short(findings: list[dict]) -> str:
    return "; ".join(f"{each['severity']} {each['id']} {each['node'] or ''}: {each['what'][:160]}" for each in findings) or "nothing"


def _lose_primary(trial: Trial, clients: Clients) -> None:
    status = _status(trial)
    primary = status.get("primary") or trial.primary
    is_promised = status.get("readiness", {}).get("failover")
    trial.note("status says that a failover would work" if is_promised else
               f"status expects no failover: {status.get('readiness', {}).get('no_failover')}")
    trial.power_off(primary)
    if is_promised and (closed := clients.watch(5)):
        trial.wrong.append(f"honest: a failover was promised, and {closed} stay closed")
    trial.boot(primary)


def _help(trial: Trial) -> None:
    """Before a command is run again. It waits a while for the cluster, and follows one advice of status."""
    def is_settled() -> bool:
        trial.watch.revive()
        findings[:] = _findings(_status(trial))
        return all(RUN_AGAIN.search(each["next"]) for each in findings[:1])

    findings: list[dict] = []
    if wait_for(is_settled, CLIMBED_WITHIN, 3):
        return
    trial.note(f"status says: {_in_short(findings)}")
    if advice := next(filter(None, (_remedy(trial, each) for each in findings)), None):
        _follow(trial, *advice)


def _follow(trial: Trial, text: str, action: Callable[[], object]) -> None:
    try:
        trial.repair("", f"as status advises: {text}", action)
    except Failed as error:
        trial.note(str(error)[:300])


def _is_made_whole(trial: Trial, with_person: bool) -> bool:
    begun = time.monotonic()
    findings: list[dict] = []

    def is_whole() -> bool:
        trial.watch.revive()
        status = _status(trial)
        findings[:] = _findings(status)
        return bool(status) and not findings and not health.complaints(trial.cluster)

    def needs_person() -> bool:
        """These findings say that nothing will come by itself."""
        return with_person and bool(findings) and time.monotonic() - begun > 20 and all(
            UNITS.match(each["next"]) or each["id"] in STAYS or "site.yml" in each["next"] for each in findings)

    if wait_for(lambda: is_whole() or needs_person(), PERSON_AFTER, 1.5) and not findings:
        trial.note("whole by itself")
        return True
    trial.note(f"status says: {_in_short(findings)}")
    followed: set[str] = set()
    seen, changed = set(), begun
    while time.monotonic() - begun < WHOLE_WITHIN and time.monotonic() - changed < STANDS_STILL:
        if (present := {(each["id"], each["node"]) for each in findings}) != seen:
            seen, changed = present, time.monotonic() if seen else begun
        advice = [each for each in filter(None, (_remedy(trial, each) for each in findings)) if each[0] not in followed]
        for text, action in advice[:1] if with_person else ():
            followed.add(text)
            changed = time.monotonic() - STANDS_STILL / 2
            _follow(trial, text, action)
        if wait_for(is_whole, 20, 3):
            trial.note("whole after its advice" if followed else "whole by itself")
            return True
    trial.wrong.append(f"whole: {_in_short(findings)}; {'; '.join(health.complaints(trial.cluster))}")
    trial.patience = Patience(flow=10, heal=0)
    return False


def _remedy(trial: Trial, finding: dict) -> tuple[str, Callable[[], object]] | None:
    """The command that a finding prints, if it prints one."""
    cluster, node, advice = trial.cluster, finding["node"], finding["next"]
    if units := UNITS.search(advice):
        words = ("systemctl", *units[1].split(), *units[2].split())
        hosts = [node] if node else cluster.names
        return f"{' '.join(words)} on {' '.join(hosts)}", lambda: [cluster.on(host, *words, seconds=120) for host in hosts]
    if command := COMMAND.search(advice):
        return command[0], lambda: trial.note(pgmahout(cluster, *command[1].split(), "--yes").said.strip()[-200:])
    if script := FOR_EACH_FILE.search(advice):
        files = finding["what"].partition(" write ")[2].split(", ")
        return f"{script[0]} for {' '.join(files)} on {node}", lambda: [
            cluster.on(node, "sh", "-c", script[0].replace("FILE", '"$0"'), file) for file in files]
    if "start its service" in advice:
        return f"start PostgreSQL on {node}", lambda: cluster.on(node, "systemctl", "start", cluster.unit, seconds=120)
    if "site.yml" in advice:
        return "site.yml", lambda: lab.play_site(cluster)
    if "start the machine" in advice or "restart the machine" in advice:
        return f"restart {node}", lambda: (cluster.lab("kill", node), trial.boot(node))
    return None
