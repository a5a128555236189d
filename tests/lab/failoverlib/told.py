"""What pgmahout tells a user during a scenario, and whether it says so in time."""

from __future__ import annotations

import time
from collections.abc import Callable

from failoverlib.cluster import wait_for
from failoverlib.operations import OK, Ended, expect, expect_valid, pgmahout
from failoverlib.trial import Trial

# The promise of docs/failover.md for what hinders a failover.
WITHIN_A_MINUTE = 60.0


def expect_status(trial: Trial, what: str, holds: Callable[[dict], bool], seconds: float = WITHIN_A_MINUTE) -> dict:
    """Waits for a status of which that holds, and returns the last one."""
    begun = time.monotonic()
    last: list[Ended] = []

    def is_told() -> bool:
        last[:] = [pgmahout(trial.cluster, "status", "--json")]
        return bool(last[0].document()) and holds(last[0].document())

    if wait_for(is_told, seconds, 3):
        trial.note(f"status says after {time.monotonic() - begun:.0f} s: {what}")
    else:
        trial.wrong.append(f"status does not say that {what}: {pgmahout(trial.cluster, 'status').said}")
    expect_valid(trial, last[0], "status.json")
    return last[0].document()


def expect_finding(trial: Trial, name: str, node: str, cause: str = "", remedy: str = "") -> str:
    """The finding must have those words in its cause and in its remedy. Returns the remedy, for the caller to follow."""
    def is_it(finding: dict) -> bool:
        return (finding["id"], finding["node"] or "") == (name, node) and cause in finding["what"] \
            and remedy in finding["next"]

    status = expect_status(trial, f"{name} {node} {cause}", lambda status: any(map(is_it, status["findings"])))
    return next((each["next"] for each in status.get("findings", []) if is_it(each)), "")


def expect_ready(trial: Trial) -> None:
    def is_told(status: dict) -> bool:
        readiness = status.get("readiness", {})
        return bool(readiness.get("failover") and readiness.get("rejoin")) and \
            all(finding["severity"] == "note" for finding in status["findings"])

    expect_status(trial, "all is well, and a failover would work", is_told, trial.patience.heal)


def last_change(trial: Trial) -> dict:
    """What the history says about the beginning of the present timeline."""
    ended = pgmahout(trial.cluster, "history", "--json")
    expect_valid(trial, ended, "history.json")
    return next((row for row in ended.document().get("timelines", []) if row["present"]), {})


def follow(trial: Trial, *words: str) -> None:
    """Runs a command that pgmahout has advised, which must work."""
    ended = pgmahout(trial.cluster, *words, "--yes", seconds=400)
    expect(trial, ended.code == OK, f"{' '.join(words)}: {ended.code} {ended.said}")


def expect_replaced(trial: Trial) -> None:
    now = trial.cluster.primary()
    expect(trial, now != trial.primary, f"{now} is still primary")
