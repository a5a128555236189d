"""Planned operations with the commands of pgmahout, under the same load and ledger as the faults."""

from __future__ import annotations

import json
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from failoverlib import health, transcripts
from failoverlib.cluster import ROOT, Cluster, run, wait_for
from failoverlib.trial import Trial
from lablib.systems import SYSTEM

PGMAHOUT = ROOT / "build/release/tools/pgmahout"
SCHEMAS = ROOT / "docs/schemas"
PAGE = ROOT / "docs/operations.md"
PLAYED = ROOT / "build/test-logs/operations.md"
OK, NOT_WELL, INVALID, REFUSED, INCOMPLETE, NO_ANSWER = 0, 1, 3, 4, 6, 7
# Phrases by which a refusal reports that a node did not answer (tools/controller/decide/changes/preconditions.cpp).
SILENCE = ("does not answer", "do not answer", "does not report its view")
# Debian's own Python, because another one lacks Debian's modules.
VALIDATE = ("/usr/bin/python3", "-c",
            "import json, sys, jsonschema; "
            "jsonschema.validate(json.load(sys.stdin), json.load(open(sys.argv[1])))")
# Prints the process ids of Pgpool-II's health checks.
HEALTH_CHECKS = ("ps -o pid=,args= --ppid $(systemctl show -p MainPID --value pgpool2)"
                 " | awk '/health check/ {print $1}'")
# How long no standby may be promoted while automatic failover is paused; without the pause it takes ten seconds.
PAUSED_SECONDS = 20
CONFIGURATION = f"/etc/postgresql/{SYSTEM.postgresql}/main/postgresql.conf"


@dataclass(frozen=True)
class Ended:
    """The result of a command."""

    code: int
    said: str
    seconds: float

    def document(self) -> dict:
        """The JSON that the command printed; text before it is the log."""
        try:
            return json.loads(self.said[self.said.index("{"):])
        except ValueError:
            return {}


def pgmahout(cluster: Cluster, *words: str, node: str = "", seconds: float = 200) -> Ended:
    """The command, on a node with that node's own description, or from the controller."""
    begun = time.monotonic()
    if node:
        argv = cluster.argv("exec", node, "--", "pgmahout", *words)
    else:
        argv = cluster.argv("run", "--", PGMAHOUT, *words, "-i", cluster.inventory)
    done = run(*argv, seconds=seconds)
    return Ended(done.returncode, done.stdout, time.monotonic() - begun)


def once_allowed(cluster: Cluster, *words: str, node: str = "") -> Ended:
    """Runs the command, and retries if it is refused because a node did not answer in time, as happens on a busy
    machine. A refusal changes nothing. Other refusals are not retried."""
    for _ in range(4):
        ended = pgmahout(cluster, *words, node=node)
        if ended.code != REFUSED or not any(text in ended.said for text in SILENCE):
            return ended
        time.sleep(3)
    return ended


def invalid(ended: Ended, schema: str) -> str:
    """Why the output violates the schema; empty if it is valid."""
    text = ended.said[max(ended.said.find("{"), 0):]
    done = subprocess.run([*VALIDATE, SCHEMAS / schema], input=text, text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=60)
    return done.stdout.strip().splitlines()[-1] if done.returncode else ""


def expect(trial: Trial, truth: bool, what: str) -> None:
    if not truth:
        trial.wrong.append(what)


def expect_valid(trial: Trial, ended: Ended, schema: str) -> None:
    if why := invalid(ended, schema):
        trial.wrong.append(f"not as docs/schemas/{schema} says: {why}: {ended.said[:300]}")


# The status.

# Switchover.

def switchover(trial: Trial) -> None:
    """To the best standby, from the controller; then to the other one, by name, on a node."""
    refused = pgmahout(trial.cluster, "switchover", "--to", "nobody", "--yes")
    expect(trial, refused.code == REFUSED, f"to nobody: {refused.code} {refused.said}")
    asked = once_allowed(trial.cluster, "switchover")
    expect(trial, asked.code == 2 and "--yes" in asked.said, f"unasked: {asked.code} {asked.said}")
    _switch_over(trial, "")
    third = trial.cluster.others(trial.primary, trial.cluster.primary())[0]
    _switch_over(trial, third, on=third)


def _switch_over(trial: Trial, to: str, on: str = "") -> None:
    cluster, before = trial.cluster, trial.cluster.primary()
    if wrong := health.wait_healthy(cluster, 30):
        trial.wrong.append(f"not well before the switchover: {'; '.join(wrong)}")
    dry = once_allowed(cluster, "switchover", *(("--to", to) if to else ()), "--dry-run", "--json",
                       node=on)
    expect_valid(trial, dry, "change.json")
    expect(trial, dry.code == OK and cluster.primary() == before, f"dry run: {dry.said}")
    to = dry.document().get("to", to)
    rejoins = _rejoins(cluster, before)
    ended: list[Ended] = []
    trial.fault(f"switchover from {before} to {to}", lambda: ended.append(
        once_allowed(cluster, "switchover", "--to", to, "--yes", "--json", node=on)))
    trial.note(f"it took {ended[0].seconds:.1f} s")
    expect_valid(trial, ended[0], "change.json")
    expect(trial, ended[0].code == OK and cluster.primary() == to,
           f"switchover: {ended[0].code} {ended[0].said}")
    trial.wait_for_writes()
    _expect_in_history(trial, before, to)
    if cluster.stack == "patroni":
        return expect(trial, _rejoins(cluster, before) == rejoins, f"Patroni did not bring {before} back")
    # The node streams before its journal records the rejoin.
    wait_for(lambda: len(_rejoins(cluster, before)) > len(rejoins), 20)
    now = _rejoins(cluster, before)[len(rejoins):]
    expect(trial, now == ["start"], f"{before} came back by {now}, and not by a mere start")


def _expect_in_history(trial: Trial, before: str, to: str) -> None:
    def present() -> list[tuple[str, str, str]]:
        rows = pgmahout(trial.cluster, "history", "--json").document().get("timelines", [])
        return [(row["from"], row["to"], row["loss"]) for row in rows if row["present"]]

    if not wait_for(lambda: present() == [(before, to, "none")], 30):
        trial.wrong.append(f"the history ends with {present()}")


def _rejoins(cluster: Cluster, host: str) -> list[str]:
    """The method of each rejoin of that host, from its journal."""
    return [line["rejoined"] for line in cluster.journal(host) if "rejoined" in line]


# A failover by hand.

def failover_by_hand_while_paused(trial: Trial) -> None:
    """While paused, a dead primary is replaced only by pgmahout failover; afterwards it rejoins."""
    cluster, lost = trial.cluster, trial.primary
    useless = pgmahout(cluster, "failover", "--yes")
    expect(trial, useless.code == REFUSED and "switchover" in useless.said,
           f"failover of a cluster that works: {useless.code} {useless.said}")
    paused = pgmahout(cluster, "pause", "--reason", "a new switch", "--yes", "--json")
    expect_valid(trial, paused, "change.json")
    expect(trial, paused.code == OK, f"pause: {paused.said}")
    told = pgmahout(cluster, "status")
    expect(trial, told.code == NOT_WELL and "PAUSED" in told.said and "a new switch" in told.said,
           f"status of a paused cluster: {told.said}")
    refused = pgmahout(cluster, "switchover", "--yes")
    expect(trial, refused.code == REFUSED, f"switchover of a paused cluster: {refused.said}")
    trial.power_off(lost)
    time.sleep(PAUSED_SECONDS)
    expect(trial, not cluster.primaries(), f"promoted while paused: {cluster.primaries()}")
    _fail_over(trial, lost)
    trial.boot(lost)
    _resume_everywhere(trial)


def _fail_over(trial: Trial, lost: str) -> None:
    cluster, to = trial.cluster, trial.bystander()
    dry = pgmahout(cluster, "failover", "--to", to, "--dry-run", "--json", node=to)
    expect_valid(trial, dry, "change.json")
    expect(trial, dry.code == OK and dry.document().get("from") == lost, f"dry run: {dry.said}")
    done = pgmahout(cluster, "failover", "--to", to, "--yes", "--json", node=to)
    expect_valid(trial, done, "change.json")
    expect(trial, done.code == OK, f"failover: {done.code} {done.said}")
    expect(trial, wait_for(lambda: len(cluster.primaries()) == 1, 20),
           f"primaries after the failover: {cluster.primaries()}")
    trial.note(f"failover by hand: {done.seconds:.1f} s")
    trial.wait_for_writes()


# A host that is down during pause or resume keeps its previous state.
def _resume_everywhere(trial: Trial) -> None:
    resumed = wait_for(lambda: pgmahout(trial.cluster, "resume", "--yes").code == OK, 60, 2)
    expect(trial, resumed, f"resume: {pgmahout(trial.cluster, 'resume', '--yes').said}")
    again = pgmahout(trial.cluster, "resume", "--yes", "--json")
    expect_valid(trial, again, "change.json")
    expect(trial, again.code == OK and bool(again.document().get("nothing_to_do")),
           f"resumed twice: {again.said}")


# Rejoin.

# One node at a time.

def _findings(cluster: Cluster, node: str) -> list[str]:
    found = pgmahout(cluster, "status", "--json").document().get("findings", [])
    return [each["id"] for each in found if each["node"] == node]


def restarted_and_reloaded(trial: Trial) -> None:
    """All restart, the primary by a switchover, for a parameter that a reload does not change."""
    cluster, primary = trial.cluster, trial.primary
    for host in cluster.names:
        cluster.on(host, "sh", "-c", f"echo 'max_files_per_process = 900' >> {CONFIGURATION}")
    told = pgmahout(cluster, "reload", "--yes", "--json")
    expect_valid(trial, told, "change.json")
    expect(trial, told.code == OK and "max_files_per_process" in told.said,
           f"reload: {told.code} {told.said}")
    _refuse_bad_file(trial, cluster.others(primary)[0])
    starts = {host: _started(cluster, host) for host in cluster.names}
    done: list[Ended] = []
    trial.fault("all restart", lambda: done.append(
        pgmahout(cluster, "restart", "--yes", "--json", seconds=400)))
    trial.note(f"restart of all: {done[0].seconds:.1f} s")
    expect_valid(trial, done[0], "change.json")
    expect(trial, done[0].code == OK and cluster.primary() != primary,
           f"restart: {done[0].code} {done[0].said}")
    for host in cluster.names:
        expect(trial, _started(cluster, host) != starts[host], f"{host} was not restarted")
        shown = cluster.sql(host, "SHOW max_files_per_process")
        expect(trial, shown == "900", f"{host} runs with {shown}")
        cluster.on(host, "sed", "-i", "/max_files_per_process = 900/d", CONFIGURATION)
    removed = pgmahout(cluster, "reload", "--yes")
    expect(trial, removed.code == OK and "max_files_per_process" in removed.said,
           f"reload without the parameter: {removed.code} {removed.said}")
    verified = pgmahout(cluster, "verify", "--settle", "20")
    expect(trial, verified.code == OK, f"verify without the parameter: {verified.said}")
    trial.wait_for_writes()


def _refuse_bad_file(trial: Trial, host: str) -> None:
    trial.cluster.on(host, "sh", "-c", f"echo 'work_mem = nonsense' >> {CONFIGURATION}")
    refused = pgmahout(trial.cluster, "reload", host, "--yes")
    expect(trial, refused.code == INVALID and "work_mem" in refused.said,
           f"reload with a bad file: {refused.code} {refused.said}")
    some = pgmahout(trial.cluster, "reload", "--yes")
    expect(trial, some.code == INCOMPLETE and f"but not on {host}" in some.said,
           f"reload of all with a bad file on {host}: {some.code} {some.said}")
    trial.cluster.on(host, "sed", "-i", "/work_mem = nonsense/d", CONFIGURATION)


def _started(cluster: Cluster, host: str) -> str:
    return cluster.sql(host, "SELECT pg_postmaster_start_time()")


@contextmanager
def _sleeping_guards(cluster: Cluster) -> Iterator[None]:
    def kill(host: str, signal: str) -> None:
        cluster.on(host, "systemctl", "kill", "--kill-whom=main", f"--signal={signal}",
                   "pgmahout-guard", "pgmahout-heal")

    try:
        cluster.everywhere(lambda host: kill(host, "STOP"))
        yield
    finally:
        cluster.everywhere(lambda host: kill(host, "CONT"))


# At its next health check, each Pgpool-II would reattach a node that streams.
@contextmanager
def _sleeping_health_checks(cluster: Cluster) -> Iterator[None]:
    def kill(host: str, signal: str) -> None:
        cluster.on(host, "sh", "-c", f"kill -{signal} $({HEALTH_CHECKS})")

    try:
        cluster.everywhere(lambda host: kill(host, "STOP"))
        yield
    finally:
        cluster.everywhere(lambda host: kill(host, "CONT"))


def attached_by_hand(trial: Trial) -> None:
    """Pgpool-II marks a streaming standby as down; with the guards suspended it must be attached by hand."""
    cluster, away = trial.cluster, trial.bystander()
    with _sleeping_guards(cluster), _sleeping_health_checks(cluster):
        trial.fault(f"{away} is detached, and the guards sleep",
                    lambda: cluster.pcp(cluster.leader(), "pcp_detach_node", "-n", str(cluster.node(away).number)))
        down = wait_for(lambda: "pgpool.calls_down" in _findings(cluster, away), 20)
        expect(trial, down, f"status of {away}: {_findings(cluster, away)}")
        done = pgmahout(cluster, "attach", away, "--yes", "--json")
        expect_valid(trial, done, "change.json")
        expect(trial, done.code == OK, f"attach: {done.code} {done.said}")
        again = pgmahout(cluster, "attach", away, "--yes")
        expect(trial, "already" in again.said, f"attached twice: {again.said}")
    trial.wait_for_writes()


# The transcripts of the documentation.

def page_of_operations(trial: Trial) -> None:
    """Replays all transcripts of docs/operations.md in order."""
    cluster = trial.cluster
    expect(trial, cluster.primary() == cluster.names[0], f"it begins with {cluster.primary()}")
    cluster.move_leader(cluster.names[2])
    health.wait_healthy(cluster, 60)
    trial.fault("the page is typed", lambda: None)
    wrong, text = transcripts.replay(
        PAGE, lambda host, words: _typed(cluster, host, words),
        lambda shown: wait_for(shown, trial.patience.heal, 2))
    PLAYED.write_text(text, encoding="utf-8")
    trial.wrong += [f"{each} (all of it: {PLAYED})" for each in wrong]
    trial.wait_for_writes()


def _typed(cluster: Cluster, host: str, words: list[str]) -> str:
    if host:
        return run(*cluster.argv("exec", host, "--", "env", "COLUMNS=120", *words)).stdout
    assert words[0] == "pgmahout", words
    return pgmahout(cluster, *words[1:], seconds=400).said


# Diagnosis.

def diagnosed(trial: Trial) -> None:
    """With the guards suspended, a standby is broken in three ways in turn, and diagnose names each."""
    cluster, primary, away = trial.cluster, trial.primary, trial.bystander()
    _expect_no_diagnosis(trial)
    with _sleeping_guards(cluster):
        for name, break_, mend in (("slot.missing", _drop_slot, _make_slot),
                                   ("replication.password", _set_wrong_password, _set_conninfo),
                                   ("server.config_broken", _break_file, _mend_file)):
            before = _Followed(cluster.sql(away, "SHOW primary_conninfo"),
                               cluster.sql(away, "SHOW primary_slot_name"))
            trial.fault(f"{name} on {away}, and the guards sleep",
                        lambda: break_(cluster, primary, away, before))
            _expect_diagnosis(trial, name, away)
            mend(cluster, primary, away, before)
            expect(trial, wait_for(lambda: _streams(cluster, primary, away), 30),
                   f"{away} does not stream after {name} was mended")
    _expect_bundle(trial, away)


def patroni_diagnosed(trial: Trial) -> None:
    """A standby's etcd is stopped, its Patroni stands still, and its configuration is broken; diagnose names each."""
    cluster, away = trial.cluster, trial.bystander()
    _expect_no_diagnosis(trial)
    signal = f"systemctl kill --kill-whom=main {cluster.unit} --signal"
    for name, break_, mend in (
            ("etcd.stopped", "systemctl stop pgmahout-etcd", "systemctl start pgmahout-etcd"),
            ("patroni.silent", f"{signal}=STOP", f"{signal}=CONT"),
            ("server.config_broken",
             f"systemctl stop {cluster.unit}; echo 'work_mem = nonsense' >>{CONFIGURATION}; "
             f"systemctl start --no-block {cluster.unit}", f"sed -i '/work_mem = nonsense/d' {CONFIGURATION}")):
        trial.fault(f"{name} on {away}", lambda: cluster.on(away, "sh", "-ec", break_))
        _expect_diagnosis(trial, name, away)
        trial.repair(away, "mended", lambda: cluster.on(away, "sh", "-ec", mend))
        trial.wrong += health.wait_healthy(cluster, trial.patience.heal)
    _expect_bundle(trial, away)


def _expect_no_diagnosis(trial: Trial) -> None:
    well = pgmahout(trial.cluster, "diagnose", "--all", "--json", node=trial.primary)
    expect_valid(trial, well, "diagnose.json")
    # A crash of an earlier trial is reported for an hour, the disk belongs to the test machine, and the ledger's
    # clients do not encrypt.
    wrong = [each["id"] for each in well.document().get("diagnoses", [])
             if not each["id"].startswith(("crash.", "disk.", "clients.in_clear"))]
    expect(trial, not wrong and well.code in (OK, NOT_WELL), f"of a cluster that is well: {wrong}")


@dataclass(frozen=True)
class _Followed:
    """A standby's upstream connection and slot."""

    conninfo: str
    slot: str


def _expect_diagnosis(trial: Trial, name: str, away: str) -> None:
    def found() -> bool:
        ended = pgmahout(trial.cluster, "diagnose", away, "--json", node=trial.primary)
        all_found = ended.document().get("diagnoses", [])
        return ended.code == NOT_WELL and (name, away) in [(each["id"], each["node"])
                                                           for each in all_found]

    told = wait_for(found, 30, 2)
    last = pgmahout(trial.cluster, "diagnose", away, "--json", node=trial.primary)
    expect(trial, told, f"{name} of {away} is not found: {last.said}")
    expect_valid(trial, last, "diagnose.json")


def _expect_bundle(trial: Trial, away: str) -> None:
    cluster, file = trial.cluster, "/tmp/diagnosis.tar.gz"
    done = pgmahout(cluster, "diagnose", "--all", "--bundle", file, node=trial.primary)
    listed = cluster.try_on(trial.primary, "tar", "-tzf", file)
    expect(trial, f"nodes/{away}/postgresql.log" in listed, f"bundle: {done.said} {listed}")
    mode = cluster.try_on(trial.primary, "stat", "-c", "%a", file)
    expect(trial, mode == "600", f"the bundle has mode {mode}")
    again = pgmahout(cluster, "diagnose", "--all", "--bundle", file, node=trial.primary)
    expect(trial, again.code == REFUSED, f"a bundle over another: {again.code} {again.said}")
    cluster.on(trial.primary, "rm", "-f", file)


def _follow(cluster: Cluster, away: str, conninfo: str) -> None:
    quoted = conninfo.replace("'", "''")
    cluster.sql(away, f"ALTER SYSTEM SET primary_conninfo = '{quoted}'")
    cluster.sql(away, "SELECT pg_reload_conf()")


def _streams(cluster: Cluster, primary: str, away: str) -> bool:
    rows = cluster.sql(primary, "SELECT application_name FROM pg_stat_replication "
                                "WHERE state = 'streaming'")
    return away in rows.split()


# An active slot cannot be dropped.
def _drop_slot(cluster: Cluster, primary: str, away: str, before: _Followed) -> None:
    _follow(cluster, away, "")
    wait_for(lambda: not _streams(cluster, primary, away), 20)
    cluster.sql(primary, f"SELECT pg_drop_replication_slot('{before.slot}')")
    _follow(cluster, away, before.conninfo)


def _make_slot(cluster: Cluster, primary: str, _away: str, before: _Followed) -> None:
    cluster.sql(primary, f"SELECT pg_create_physical_replication_slot('{before.slot}', true)")


def _set_wrong_password(cluster: Cluster, _primary: str, away: str, before: _Followed) -> None:
    _follow(cluster, away, before.conninfo + " password=wrong")


def _set_conninfo(cluster: Cluster, _primary: str, away: str, before: _Followed) -> None:
    _follow(cluster, away, before.conninfo)


def _break_file(cluster: Cluster, _primary: str, away: str, _before: _Followed) -> None:
    cluster.on(away, "sh", "-c", f"echo 'max_connections = nonsense' >> {CONFIGURATION}")
    cluster.try_on(away, "systemctl", "restart", SYSTEM.unit, seconds=60)


def _mend_file(cluster: Cluster, _primary: str, away: str, _before: _Followed) -> None:
    cluster.on(away, "sed", "-i", "/max_connections = nonsense/d", CONFIGURATION)
    cluster.on(away, "systemctl", "start", SYSTEM.unit, seconds=60)
