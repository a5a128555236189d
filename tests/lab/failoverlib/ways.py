"""Only the route to the primary's agent is broken: status reports it, changes are refused, and a crash is survived."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager

from failoverlib import scenarios
from failoverlib.cluster import Cluster, wait_for
from failoverlib.operations import OK, REFUSED, Ended, expect, expect_valid, pgmahout
from failoverlib.trial import Trial

# The status must report the fault within this time.
TOLD_SECONDS = 60
# The longest that clients may wait, given that no change was started.
GAP_SECONDS = 2.0
HARDENED = "/etc/ssh/sshd_config.d/hardened.conf"
STATE = "/var/lib/pgmahout"


def sshd_lets_nobody_in(trial: Trial) -> None:
    """AllowUsers, as hardening guides recommend. The status also names the line."""
    host = trial.primary
    with _hurt(trial, f"sshd of {host} lets in root and debian only",
               ("sh", "-c", f"echo 'AllowUsers root debian' >{HARDENED} && systemctl reload ssh"),
               ("sh", "-c", f"rm {HARDENED} && systemctl reload ssh")):
        found = _expect_told(trial, "the key")
        expect(trial, f"{HARDENED}:1: AllowUsers" in found.get("next", ""), f"the line: {found}")


@contextmanager
def _hurt(trial: Trial, text: str, hurt: tuple[str, ...], heal: tuple[str, ...]) -> Iterator[None]:
    """Clients notice nothing until the server crashes, too. After the repair the finding disappears."""
    cluster, host = trial.cluster, trial.primary
    begun = time.monotonic()
    trial.fault(text, lambda: cluster.on(host, *hurt))
    try:
        yield
        expect(trial, cluster.primary() == host, f"{cluster.primary()} is primary, not {host}")
        gap = max((each.seconds for each in trial.watch.receipts().gaps() if each.ended > begun),
                  default=0.0)
        trial.note(f"longest gap meanwhile: {gap:.2f} s")
        expect(trial, gap < GAP_SECONDS, f"clients waited for {gap:.1f} s")
        scenarios.kill_postmaster(trial)
        trial.wait_for_writes()
    finally:
        trial.repair(host, "mended", lambda: cluster.on(host, *heal))
        cluster.lab("pin")
    # A node whose login was rejected retries only after minutes; verify makes all nodes retry at once.
    pgmahout(cluster, "verify")
    well = wait_for(lambda: pgmahout(cluster, "status").code == OK, TOLD_SECONDS, 2)
    expect(trial, well, f"{host} is still named: {_named(cluster, host)}")
    trial.note("nobody is named any more")


def _named(cluster: Cluster, host: str) -> dict:
    """The status finding way.orders of that host; empty if there is none."""
    findings = pgmahout(cluster, "status", "--json").document().get("findings", [])
    return next((each for each in findings
                 if each["id"] == "way.orders" and each["node"] == host), {})


def _expect_told(trial: Trial, why: str) -> dict:
    """The status reports the fault in time, and a switchover is refused for it. Returns the finding."""
    cluster, host = trial.cluster, trial.primary
    begun = time.monotonic()
    told = wait_for(lambda: why in _named(cluster, host).get("what", ""), TOLD_SECONDS, 1)
    found = _named(cluster, host)
    trial.note(f"told after {time.monotonic() - begun:.0f} s: {found}")
    expect(trial, told, f"{host} is not named for \"{why}\": {found}")
    refused = pgmahout(cluster, "switchover", "--yes", "--json")
    expect_valid(trial, refused, "change.json")
    expect(trial, refused.code == REFUSED and _says(refused, why),
           f"switchover: {refused.code} {refused.said}")
    return found


def _says(ended: Ended, why: str) -> bool:
    odd = [each for each in ended.document().get("preconditions", []) if not each["holds"]]
    return any(why in each["evidence"] for each in odd)
