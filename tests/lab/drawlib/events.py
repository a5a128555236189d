"""An operation from a seed, a moment in it, and what happens then."""

from __future__ import annotations

import signal
import time
from dataclasses import replace

from drawlib import operations
from drawlib.faults import Fault, dropped
from drawlib.job import Command, Job
from drawlib.objects import Dice
from failoverlib.cluster import AS_POSTGRES
from failoverlib.trial import Trial

SECOND_COMMANDS = ("the same", "switchover --yes", "restart --yes", "backup --full", "apply", "verify")
# Each with the statement that takes it back. The session stays open until then.
STATEMENTS = {
    "BEGIN; CREATE TABLE open_work AS SELECT 1": "",
    "CREATE DATABASE theirs": "DROP DATABASE theirs",
    "ALTER SYSTEM SET work_mem = '7MB'; SELECT pg_reload_conf()": "ALTER SYSTEM RESET work_mem; SELECT pg_reload_conf()",
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid()": "",
    "CREATE TABLE bulk AS SELECT generate_series(1, 2000000) AS id; ALTER TABLE bulk ADD PRIMARY KEY (id)": "DROP TABLE bulk",
    "VACUUM FULL": "",
    "ALTER ROLE ALL SET statement_timeout = '1s'": "ALTER ROLE ALL RESET statement_timeout",
    "SELECT pg_create_physical_replication_slot('theirs', true)": "SELECT pg_drop_replication_slot('theirs')",
    "CREATE UNLOGGED TABLE scratch AS SELECT 1": "DROP TABLE scratch",
    "SELECT pg_wal_replay_pause()": "SELECT pg_wal_replay_resume()",
}


def _a_host(trial: Trial, job: Job, dice: Dice) -> str:
    return {"primary": trial.primary, "concerned": job.operation.node,
            "any": operations.one_of(trial, dice, "host", trial.cluster.names)}[dice.pick("whose", ("primary", "concerned", "any"))]


def _named(trial: Trial, host: str) -> str:
    return f"{host}, the {'primary' if host == trial.primary else 'witness' if host == trial.cluster.witness else 'standby'}"


def power_loss(trial: Trial, job: Job, dice: Dice) -> Fault:
    cluster, host = trial.cluster, _a_host(trial, job, dice)
    if dice.one_in("all", 6):
        return Fault("all hosts lose power, and boot", lambda: (cluster.lab("kill", *cluster.names), cluster.lab("boot", *cluster.names)),
                     is_of_one_node=False, node=host)
    return Fault(f"power loss of {_named(trial, host)}", lambda: cluster.lab("kill", host), lambda: trial.boot(host), node=host)


def cut_link(trial: Trial, job: Job, dice: Dice) -> Fault:
    cluster, host = trial.cluster, _a_host(trial, job, dice)
    if dice.one_in("only the controller's", 3):
        return replace(dropped(cluster, [host], ["10.0.0.1"], "drop port 22"), node=host,
                       text=f"the controller's SSH to {_named(trial, host)}, is cut")
    return Fault(f"{_named(trial, host)}, is cut off", lambda: cluster.lab("partition", host), lambda: cluster.lab("heal"), node=host)


def killed_command(trial: Trial, job: Job, dice: Dice) -> Fault:
    name = dice.pick("signal", ("SIGKILL", "SIGINT", "SIGHUP"))
    return Fault(f"the command gets {name}", lambda: job.command.send(signal.Signals[name]))


def second_command(trial: Trial, job: Job, dice: Dice) -> Fault:
    line, second = dice.pick("second", SECOND_COMMANDS), []
    return Fault(f"a second command: {line}",
                 lambda: second.append(job.start(job.command.line) if line == "the same" else Command(trial.cluster, line)),
                 lambda: second[0].wait(trial))


def own_sql(trial: Trial, job: Job, dice: Dice) -> Fault:
    cluster, statement = trial.cluster, dice.pick("statement", STATEMENTS)
    host = operations.one_of(trial, dice, "standby", trial.standbys) if "replay" in statement else trial.primary
    session = '(echo "$0;"; sleep 600) | psql -XAtq -d ledger'

    def end() -> None:
        cluster.try_on(host, "systemctl", "stop", "drawn")
        for each in cluster.servers:
            cluster.try_on(each, *AS_POSTGRES, "sh", "-c", 'echo "$0;" | timeout 20 psql -XAtq -d ledger', STATEMENTS[statement])

    return Fault(f"on {_named(trial, host)}: {statement}", lambda: cluster.try_on(
        host, "systemd-run", "--collect", "--unit=drawn", "--uid=postgres", "sh", "-c", session, statement), end)


WEIGHTS = {power_loss: 3, cut_link: 2, killed_command: 2, second_command: 2, own_sql: 2}


def draw(trial: Trial, seed: int) -> Fault:
    """Its `begin` starts the operation, and returns once the event has struck."""
    dice, begun = Dice(seed), time.monotonic()
    operation = operations.prepare(trial, dice)
    job = Job(trial, operation, begun)
    event = dice.weigh("event", WEIGHTS)(trial, job, dice)
    step = int(dice.pick("step", map(str, range(operation.steps))))
    seconds = int(dice.pick("tenths", map(str, range(20)))) / 10

    def begin() -> None:
        is_running = job.run_to(step, seconds)
        trial.note(f"now, {'after' if is_running else 'when it has ENDED with'}: {''.join(job.command.said[-1:])[:160]}")
        event.begin()

    return replace(event, text=f"{operation.commands[0]}; {seconds} s after step {step}, {event.text}", begin=begin, job=job,
                   is_of_one_node=event.is_of_one_node and not operation.stops_clients, leaves_damage=operation.lasts,
                   node=event.node or operation.node)
