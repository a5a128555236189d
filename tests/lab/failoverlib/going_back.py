"""A machine is put back to a snapshot of its disk."""

from __future__ import annotations

import shutil
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from failoverlib import told
from failoverlib.cluster import Cluster, Failed, run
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
