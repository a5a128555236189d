"""A large database in the lab, and pgbench's load on it."""

import os
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from failoverlib import health
from failoverlib.cluster import AS_POSTGRES, HANGS, LEDGER_PASSWORD, Cluster, Failed, wait_for
from failoverlib.operations import pgmahout
from lablib.systems import SYSTEM

HOUR = 3600
# A page of pgbench's accounts that is filled to a tenth holds six of them.
SCALE_OF_A_GIGABYTE = 2**30 / 8192 * 6 / 100_000


@dataclass(frozen=True)
class Load:
    route: str = "haproxy"
    clients: int = 8


def as_postgres(cluster: Cluster, *words: str, host: str = "") -> str:
    return cluster.on(host or cluster.primary(), *AS_POSTGRES, *words, seconds=HOUR)


def succeed(cluster: Cluster, *words: str) -> None:
    if (ended := pgmahout(cluster, *words, seconds=HOUR)).code:
        raise Failed(ended.said)


def await_health(cluster: Cluster) -> None:
    if wrong := health.wait_healthy(cluster, HOUR):
        raise Failed("; ".join(wrong))
    wait_for(lambda: cluster.sql(cluster.primary(), "SELECT max(pg_current_wal_lsn() - replay_lsn) < 2^20 FROM pg_stat_replication") == "t",
             HOUR, 2)


def make_accounts(cluster: Cluster, scale: int, fill: int = 100) -> None:
    # The disks compress no blocks that were allocated ahead.
    with_zeros = SYSTEM.postgresql >= 16 and fill < 100
    if with_zeros:
        as_postgres(cluster, "psql", "-Xq", "-c", "ALTER SYSTEM SET file_extend_method = write_zeros", "-c", "SELECT pg_reload_conf()")
    as_postgres(cluster, "env", "PGOPTIONS=-c role=ledger", "pgbench", "-qi", "-Idtgp", "-s", str(scale), "-F", str(fill), "ledger")
    as_postgres(cluster, "psql", "-Xqc", "VACUUM ANALYZE", "ledger")
    if with_zeros:
        as_postgres(cluster, "psql", "-Xq", "-c", "ALTER SYSTEM RESET file_extend_method", "-c", "SELECT pg_reload_conf()")


@contextmanager
def under_pgbench(cluster: Cluster, load: Load) -> Iterator[None]:
    """From the moment at which all its clients have worked for five seconds. It begins anew when it has lost them."""
    host, port = cluster.routes[load.route]
    again = (f"ulimit -n 8192; for _ in $(seq 500); do pgbench -n -N -R 200 -P 5 -T {HOUR} -c {load.clients} "
             f"'host={host} port={port} user=ledger tcp_user_timeout=5000'; sleep 0.5; done")
    with tempfile.NamedTemporaryFile("r") as said, open(said.name, "a", encoding="utf-8") as log, subprocess.Popen(
            cluster.argv("run", "--", "sh", "-c", again), stdout=log, stderr=log, start_new_session=True,
            env=dict(os.environ, PGPASSWORD=LEDGER_PASSWORD)) as process:
        try:
            if not wait_for(lambda: "progress:" in Path(said.name).read_text(encoding="utf-8"), HANGS):
                raise Failed(f"pgbench does not begin: {said.read()[-500:]}")
            yield
        finally:
            os.killpg(process.pid, signal.SIGKILL)
