"""The faults. A scenario injects a fault into a cluster, and ends it again."""

from __future__ import annotations

import time
from pathlib import Path

from failoverlib.cluster import AS_POSTGRES, Cluster, wait_for
from failoverlib.trial import Trial
from lablib.systems import SYSTEM

AWAY_SECONDS = 8
# Long enough for every kind of check to be sent, and shorter than the tolerated pause of a frozen server.
ASKED_SECONDS = 1.5


def postmaster(cluster: Cluster, host: str) -> str:
    """The process id of the server's parent, inside its host."""
    directory = cluster.sql(host, "SHOW data_directory")
    return cluster.on(host, "head", "-n", "1", f"{directory}/postmaster.pid")


def server_processes(cluster: Cluster, host: str) -> list[str]:
    pid = postmaster(cluster, host)
    return [pid, *cluster.on(host, "pgrep", "-P", pid).split()]


def kill_postmaster(trial: Trial) -> None:
    pid = postmaster(trial.cluster, trial.primary)
    trial.fault(f"kill -9 of the postmaster on {trial.primary}",
                lambda: trial.cluster.on(trial.primary, "kill", "-9", pid))


def postmaster_killed(trial: Trial) -> None:
    """The server crashes; its machine is healthy."""
    trial.returning = trial.primary
    kill_postmaster(trial)
    trial.repaired = trial.faulted
    trial.wait_for_writes()


# About a gigabyte of WAL, which no checkpoint shortens.
BACKLOG = """
    ALTER SYSTEM SET max_wal_size = '8GB'; SELECT pg_reload_conf(); CHECKPOINT;
    DROP TABLE IF EXISTS backlog; CREATE TABLE backlog (id int, text text);
    ALTER TABLE backlog ALTER text SET STORAGE PLAIN;
    INSERT INTO backlog SELECT i, repeat(md5(i::text), 60) FROM generate_series(1, 480000) i"""
REPLAYED = """SELECT bool_and(replay_lsn >= pg_current_wal_lsn() - 1000000)
    FROM pg_stat_replication"""


def make_backlog(cluster: Cluster, host: str) -> str:
    """The primary would replay for seconds after a crash, the standbys are up to date. Returns how
    much WAL is left to replay."""
    for statement in BACKLOG.split(";"):
        cluster.on(host, *AS_POSTGRES, "psql", "-XAtqc", statement, seconds=300)
    wait_for(lambda: cluster.sql(host, REPLAYED) == "t", 120)
    # A later scenario's `verify` would report the setting. Without a reload, the running server keeps it.
    cluster.sql(host, "ALTER SYSTEM RESET max_wal_size")
    return cluster.sql(host, "SELECT pg_size_pretty(pg_current_wal_lsn() - redo_lsn) "
                             "FROM pg_control_checkpoint()")


def postmaster_killed_with_backlog(trial: Trial) -> None:
    """The server crashes when it has a gigabyte of WAL to replay."""
    trial.note(f"{make_backlog(trial.cluster, trial.primary)} of WAL are left to replay")
    postmaster_killed(trial)


def planned_detach(trial: Trial) -> None:
    """The user has the cluster manager replace the primary; its server is healthy."""
    trial.returning = trial.primary
    trial.fault(f"{trial.primary} is to be replaced", lambda: trial.cluster.order_change(trial.primary))
    trial.repaired = trial.faulted
    trial.wait_for_writes()


def power_loss(trial: Trial, host: str) -> None:
    trial.power_off(host)
    trial.wait_for_writes()
    trial.boot(host)


def power_loss_primary_not_leader(trial: Trial) -> None:
    power_loss(trial, trial.primary)


def stop(cluster: Cluster, host: str, processes: list[str]) -> None:
    """Ignores missing processes: a backend may have exited since they were listed."""
    cluster.on(host, "sh", "-c", f"for p in {' '.join(processes)}; do kill -STOP $p || :; done")


def power_loss_primary_in_mid_answer(trial: Trial) -> None:
    """Pgpool-II's query has arrived, so nothing is retransmitted, and no answer will ever come."""
    host = trial.primary
    stop(trial.cluster, host, server_processes(trial.cluster, host))
    time.sleep(ASKED_SECONDS)
    power_loss(trial, host)


def power_loss_primary_and_leader(trial: Trial) -> None:
    power_loss(trial, trial.primary)


def partition_primary(trial: Trial) -> None:
    """The primary's host is cut off in both directions; its server does not know."""
    trial.fault(f"partition of {trial.primary}",
                lambda: trial.cluster.lab("partition", trial.primary))
    trial.wait_for_writes()
    # Long enough that a primary that goes on is seen beside the new one.
    time.sleep(AWAY_SECONDS)
    trial.repair(trial.primary, f"{trial.primary} is connected again",
                 lambda: trial.cluster.lab("heal", trial.primary))


def postmaster_frozen(trial: Trial) -> None:
    """The server is frozen and keeps its connections; its remaining processes continue later."""
    cluster, host = trial.cluster, trial.primary
    family = server_processes(cluster, host)
    trial.fault(f"SIGSTOP to the {len(family)} processes of PostgreSQL on {host}",
                lambda: stop(cluster, host, family))
    trial.wait_for_writes()
    time.sleep(AWAY_SECONDS)
    trial.repair(host, f"SIGCONT to those that are left on {host}", lambda: cluster.on(
        host, "sh", "-c", f"for p in {' '.join(family)}; do "
        "[ \"$(ps -o user= -p $p)\" != postgres ] || kill -CONT $p; done"))


def _all_lose_power(trial: Trial, order: list[str], apart: float) -> None:
    trial.power_off(*trial.cluster.names)
    for host in order:
        trial.boot(host)
        time.sleep(apart)
    trial.returning = ""
    trial.wait_for_writes()


def all_lose_power_old_primary_first(trial: Trial) -> None:
    _all_lose_power(trial, [trial.primary, *trial.standbys], 5)


def vip_left_behind(trial: Trial) -> None:
    """The leader's Pgpool-II is killed and leaves the virtual IP behind, and no node can log in to remove it."""
    cluster, host = trial.cluster, trial.leader
    cluster.on(host, "systemctl", "stop", "ssh.socket", "ssh.service")
    trial.note(f"sshd of {host} is stopped")
    trial.fault(f"kill -9 of Pgpool-II on {host}, for good", lambda: cluster.on(
        host, "sh", "-c", "systemctl mask --runtime pgpool2 2>&1 && "
        "systemctl kill -s KILL pgpool2"))
    trial.wait_for_writes()
    if not wait_for(lambda: cluster.vip + "/" not in cluster.on(host, "ip", "-4", "addr"), 5):
        said = cluster.on(host, "sh", "-c", f"journalctl -o cat -u pgmahout-guard |"
                          f" grep -F {cluster.vip} | tail -n 3")
        trial.wrong.append(f"{host} still has {cluster.vip}; its guard said last: {said}")
    trial.note(f"{host} has no {cluster.vip}")
    trial.repair("", f"Pgpool-II and sshd of {host} are started", lambda: cluster.on(
        host, "sh", "-c", "systemctl unmask --runtime pgpool2 2>&1 && "
        "systemctl start pgpool2 ssh.service", seconds=60))


def restarted_past_the_gate(trial: Trial) -> None:
    """Somebody restarts the primary as its own user, without the service manager.

    A guard that is quicker starts the server first, and pg_ctl fails.
    """
    cluster, host = trial.cluster, trial.primary
    data = cluster.sql(host, "SHOW data_directory")
    server = cluster.on(host, "readlink", f"/proc/{postmaster(cluster, host)}/exe")
    trial.returning = host
    trial.fault(f"pg_ctl restart on {host}", lambda: cluster.try_on(
        host, *AS_POSTGRES, f"{Path(server).parent}/pg_ctl", "-D", data, "-l", "/dev/null",
        "-m", "fast", "restart", seconds=60))
    trial.repaired = trial.faulted
    trial.wait_for_writes()


def online_recovery(trial: Trial) -> None:
    """A standby's data is lost, and Pgpool-II's online recovery rebuilds it, as in the tutorials."""
    _lose_data_and_recover(trial, trial.bystander())


def _lose_data_and_recover(trial: Trial, host: str) -> None:
    cluster, leader = trial.cluster, trial.cluster.leader()
    data = cluster.sql(trial.cluster.primary(), "SHOW data_directory")
    number = str(cluster.node(host).number)
    trial.fault(f"the data of {host} is lost", lambda: cluster.on(
        host, "sh", "-c", f"systemctl stop pgmahout-heal pgmahout-guard {SYSTEM.unit}; "
        f"rm -rf {data}/*", seconds=60))
    cluster.pcp(leader, "pcp_detach_node", "-n", number)
    trial.repair(host, f"pcp_recovery_node of {host}", lambda: cluster.on(
        leader, *AS_POSTGRES, "timeout", "80", "env",
        "PCPPASSFILE=/var/lib/postgresql/.pcppass", "pcp_recovery_node", "-h", "127.0.0.1", "-w",
        "-U", "pgpool", "-n", number, seconds=90))
    cluster.on(host, "systemctl", "start", "pgmahout-guard", "pgmahout-heal")
    trial.wait_for_writes()


def two_writers_are_seen(trial: Trial) -> None:
    """Tests the test: a standby without synchronous standbys is promoted by hand, to prove that a second writer is
    detected. pgmahout-heal is stopped meanwhile."""
    cluster, host = trial.cluster, trial.bystander()

    def promote() -> None:
        cluster.on(host, "systemctl", "stop", "pgmahout-heal")
        cluster.on(host, "rm", "/var/lib/pgmahout/commits_wait")
        cluster.sql(host, "ALTER SYSTEM SET synchronous_standby_names = ''")
        cluster.sql(host, "SELECT pg_reload_conf()")
        cluster.sql(host, "SELECT pg_promote()")
    trial.fault(f"pg_promote on {host}", promote)
    time.sleep(3)
    cluster.on(host, "systemctl", "start", "pgmahout-heal")


def lost_rows_are_seen(trial: Trial) -> None:
    """Tests the test: one row is deleted behind the client's back, and one is inserted twice."""
    run = trial.watch.run_name
    trial.fault("rows deleted and doubled", lambda: trial.cluster.psql(trial.primary, "ledger", f"""
        DELETE FROM ledger WHERE id = 5 AND run = '{run}';
        INSERT INTO ledger SELECT * FROM ledger WHERE id = 6 AND run = '{run}'"""))
