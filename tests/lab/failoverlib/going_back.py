"""A machine is put back to a snapshot of its disk."""

from __future__ import annotations

import shutil
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from failoverlib import policies, told
from failoverlib.cluster import HANGS, Cluster, Failed, run, wait_for
from failoverlib.operations import expect
from failoverlib.trial import Trial
from lablib.lab import Lab

# Clients commit for so long between the snapshot and its return.
FORGOTTEN_SECONDS = 3


@contextmanager
def _snapshot(cluster: Cluster, host: str) -> Iterator[Callable[[], None]]:
    """Copies the data and pgmahout's records at one instant. Yields what puts them back while the host is off."""
    machine = Lab(cluster.name).root / "hosts" / host
    places = [path.lstrip("/") for path in (cluster.sql(host, "SHOW data_directory"), "/var/lib/pgmahout")]

    def copy(source: Path, target: Path) -> None:
        shutil.rmtree(target, ignore_errors=True)
        if (done := run("cp", "-a", "--no-preserve=xattr", source, target)).returncode:
            raise Failed(done.stdout)

    with TemporaryDirectory() as kept:
        def put_back() -> None:
            for number, place in enumerate(places):
                copy(Path(kept, str(number)), machine / "root" / place)

        cluster.lab("diskhang", host)
        try:
            # From below the overlay: there a writer that waits for the disk keeps its directory locked, also for readers.
            for number, place in enumerate(places):
                copy(machine / "disk/upper" / place, Path(kept, str(number)))
        finally:
            cluster.lab("diskwake", host)
        yield put_back


def _put_primary_back(trial: Trial) -> None:
    with _snapshot(trial.cluster, trial.primary) as put_back:
        trial.wait_for_writes()
        time.sleep(FORGOTTEN_SECONDS)
        trial.power_off(trial.primary)
        put_back()


def in_use_primary_put_back(trial: Trial) -> None:
    """It is back before anybody has missed it."""
    _put_primary_back(trial)
    trial.boot(trial.primary)
    trial.wait_for_writes()
    told.expect_ready(trial)
    told.expect_replaced(trial)


def in_use_only_witness_put_back(trial: Trial) -> None:
    """No node can know of the loss until the old primary returns. Then it is kept, and the record is corrected."""
    cluster, (witness, absent) = trial.cluster, trial.standbys[:2]
    trial.power_off(absent)
    trial.wait_for_writes()
    with _snapshot(cluster, witness) as put_back:
        trial.wait_for_writes()
        time.sleep(FORGOTTEN_SECONDS)
        trial.power_off(trial.primary, witness)
        put_back()
    trial.boot(witness)
    trial.boot(absent)
    trial.wait_for_writes()
    trial.boot(trial.primary)
    wait_for(lambda: told.last_change(trial).get("loss") == "certain", HANGS / 2, 2)
    change = told.last_change(trial)
    expect(trial, change.get("loss") == "certain" and "corrected" in change["proof"], f"the history says {change}")
    kept = [wal["kept"] for wal in change.get("undone", [])]
    expect(trial, bool(kept and cluster.try_on(trial.primary, "ls", kept[0])), f"the lost commits are not in {kept}")
    trial.told_lost = policies.told_lost(cluster, trial.primary)
