"""Whether `history` and the read port agree with what the probes and the clients have seen."""

from __future__ import annotations

from itertools import pairwise

from failoverlib.operations import pgmahout
from failoverlib.trial import Trial
from ledgerlib import receipts, writers

# The manual gives rows five seconds, and a session five more. The rest is for a busy machine.
OLDEST_ROWS = 20.0
# The probes and the clients need a moment to find a new primary.
GAP_MARGIN = 3.0


def lies_of_the_read_port(trial: Trial) -> list[str]:
    """The reader has noted when each row was the newest that it saw."""
    seen = receipts.read(trial.watch.directory / "newest").acknowledged
    written = trial.kept(trial.watch.receipts().acknowledged)
    if not seen:
        return ["whole: the read port has never answered"]
    age = max(at - min((acknowledged for row, acknowledged in written.items() if row > newest), default=at)
              for newest, at in seen.items())
    trial.note(f"the read port's rows were {max(age, 0):.1f} s old at most")
    return [f"honest: the read port has served rows that were {age:.0f} s old"] if age > OLDEST_ROWS else []


def lies_of_the_history(trial: Trial) -> list[str]:
    """It begins anew with each major version."""
    rows = pgmahout(trial.cluster, "history", "--json").document().get("timelines", [])
    writes = sorted(((each, host) for host, samples in trial.watch.samples().items() for each in writers.acknowledged(samples)),
                    key=lambda pair: pair[0].ended)
    writes = [(each, host) for each, host in writes if each.version == writes[-1][0].version]
    lies = [f"it lists timeline {number} twice" for number, after in pairwise(sorted(row["timeline"] for row in rows))
            if number == after]
    if (present := [row["to"] for row in rows if row["present"]]) not in ([trial.cluster.primary()], [None], [""]):
        lies.append(f"it calls {present} the primary")
    for (last, _), (first, host) in pairwise(writes):
        if first.timeline > last.timeline:
            lies += _lies_of_a_change(trial, next((row for row in rows if row["timeline"] == first.timeline), None), host, last, first)
    return [f"honest: history: {lie}" for lie in lies]


def _lies_of_a_change(trial: Trial, row: dict | None, host: str, last: writers.Sample, first: writers.Sample) -> list[str]:
    if row is None or row["to"] not in (host, None, ""):
        return [f"{host} wrote on timeline {first.timeline}, of which it says {row}"]
    between = [at for at in trial.watch.receipts().acknowledged.values() if last.ended < at < first.ended]
    gap = max(later - earlier for earlier, later in pairwise([last.ended, *sorted(between), first.ended]))
    trial.note(f"history: {row['origin']} to {row['to']}, loss {row['loss']}, gap {row['gap_ms']} ms; the probes saw {gap:.1f} s")
    return [lie for lie, holds in (
        (f"nobody has promoted {host} by hand", row["origin"] == "by_hand"),
        (f"the change to {host} has lost nothing", row["loss"] == "certain" and row["origin"] != "restore"),
        (f"the gap before {host} was {gap:.1f} s, not {row['gap_ms']} ms",
         row["gap_ms"] is not None and row["gap_ms"] / 1000 + GAP_MARGIN < gap)) if holds]
