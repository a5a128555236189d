"""Brings about what status can find, and then does what status advises. Commands are taken from the printed text."""

from __future__ import annotations

import re
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from failoverlib import lab, told
from failoverlib.administered import SUPERUSER_PASSWORD
from failoverlib.cluster import AS_POSTGRES, Failed
from failoverlib.operations import CONFIGURATION, expect
from failoverlib.trial import Trial
from failoverlib.ways import SUDOERS

PASSFILE = "/var/lib/postgresql/.pgpass"
SLOT_OF = "SELECT setting FROM pg_settings WHERE name = 'primary_slot_name'"


def _advised(trial: Trial, finding: str, node: str, pattern: str) -> str:
    """The part of the finding's remedy that matches."""
    remedy = told.expect_finding(trial, finding, node)
    if not (found := re.search(pattern, remedy)):
        raise Failed(f"the remedy of {finding} has no {pattern}: {remedy}")
    trial.note(f"following: {found[0]}")
    return found[0]


def _run_pgmahout(trial: Trial, finding: str, node: str) -> None:
    told.follow(trial, *_advised(trial, finding, node, r"pgmahout \w+( postgres\d)?").split()[1:])
    told.expect_gone(trial, finding, node)


def _run_on(trial: Trial, host: str, command: str) -> None:
    trial.cluster.on(host, *command.split(), seconds=120)


def _stop(trial: Trial, hosts: Sequence[str], *units: str) -> None:
    trial.fault(f"{' '.join(units)} stopped on {' '.join(hosts)}", lambda: trial.cluster.everywhere(
        lambda host: trial.cluster.on(host, "systemctl", "stop", *units, seconds=120), hosts))


@contextmanager
def _unguarded(trial: Trial) -> Iterator[None]:
    """The guards would repair most faults before status is asked."""
    _stop(trial, trial.cluster.names, "pgmahout-guard", "pgmahout-heal")
    yield
    for host in trial.cluster.names:
        _run_on(trial, host, _advised(trial, "node.unguarded", host, r"systemctl enable --now( pgmahout-\w+)+"))
    told.expect_ready(trial)


def remedies_of_a_standby(trial: Trial) -> None:
    cluster, host = trial.cluster, trial.bystander()
    trial.fault("failover is paused", lambda: told.follow(trial, "pause"))
    _run_pgmahout(trial, "failover.paused", "")
    told.follow(trial, "fence", host)
    _run_pgmahout(trial, "node.held", host)
    told.expect_ready(trial)

    trial.fault(f"the disk of {host} hangs", lambda: cluster.lab("diskhang", host))
    _advised(trial, "disk.hangs", host, "thaw or repair the storage")
    cluster.lab("diskwake", host)
    told.expect_ready(trial)


def remedies_of_lost_standbys(trial: Trial) -> None:
    """The primary stays, because it still has most nodes on its side."""
    cluster, host = trial.cluster, trial.bystander()
    other = cluster.others(trial.primary, host)[0]
    trial.power_off(host)
    _advised(trial, "slot.inactive", host, f"bring {host} back")
    _advised(trial, "node.silent", host, "is the machine up")
    trial.boot(host)
    told.expect_ready(trial)

    _stop(trial, [host, other], cluster.unit)
    _advised(trial, "synchronous.blocked", trial.primary, "bring a standby back")
    for each in (host, other):
        _advised(trial, "server.stopped", each, "start its service .* with systemctl")
        cluster.try_on(each, "systemctl", "start", cluster.unit, seconds=120)  # pgmahout-heal may take the start over
        told.expect_gone(trial, "server.stopped", each)
        told.expect_gone(trial, "synchronous.blocked", trial.primary)
    told.expect_ready(trial)


def remedies_of_logins(trial: Trial) -> None:
    cluster, host = trial.cluster, trial.bystander()
    role = cluster.sql(trial.primary, "SELECT DISTINCT usename FROM pg_stat_replication")
    with _session(trial, trial.primary, f'ALTER ROLE "{role}" CONNECTION LIMIT 50', "BEGIN; LOCK pg_authid IN SHARE MODE"):
        told.expect_finding(trial, "logins.broken", trial.primary, "lock timeout", "remove the cause")
    told.expect_gone(trial, "logins.broken", trial.primary)
    limit = cluster.sql(trial.primary, f"SELECT rolconnlimit FROM pg_roles WHERE rolname = '{role}'")
    expect(trial, limit == "-1", f"the limit of {role} is {limit}")

    rules = cluster.sql(host, "SHOW hba_file")
    reload = f"pkill -HUP -F {cluster.sql(host, 'SHOW external_pid_file')}"
    trial.fault(f"{host} rejects local logins", lambda: cluster.on(
        host, "sh", "-ec", f"sed -i '1i local all pgmahout_node,postgres reject' {rules}; {reload}"))
    told.expect_finding(trial, "server.rejects", host, "pg_hba.conf rejects", "remove the cause")
    cluster.on(host, "sh", "-ec", f"sed -i 1d {rules}; {reload}")
    trial.watch.probe(host)
    told.expect_ready(trial)


@contextmanager
def _session(trial: Trial, host: str, *statements: str) -> Iterator[None]:
    """A session that stays open after those statements."""
    with subprocess.Popen(trial.cluster.argv("exec", host, "--", *AS_POSTGRES, "psql", "-Xq"), stdin=subprocess.PIPE,
                          text=True) as psql:
        trial.fault("; ".join(statements), lambda: print(*statements, "", sep=";\n", file=psql.stdin, flush=True))
        yield


def remedies_by_site(trial: Trial) -> None:
    """Four faults at once, because each run of site.yml takes minutes."""
    cluster, host = trial.cluster, trial.bystander()
    other = cluster.others(trial.primary, host)[0]
    rules = cluster.sql(host, "SHOW hba_file")
    trial.fault(f"{host} rejects the other hosts, and has new host keys", lambda: cluster.on(
        host, "sh", "-ec", f"sed -i '1i host all all 10.0.0.0/24 reject' {rules}; rm /etc/ssh/ssh_host_*; "
        "ssh-keygen -A; systemctl restart ssh.service"))
    cluster.sql(host, "SELECT pg_reload_conf()")
    cluster.lab("pin")
    trial.fault(f"{other} has no rule for sudo, and a typing error", lambda: cluster.on(
        other, "sh", "-ec", f"rm {SUDOERS}; echo 'wrok_mem = 8MB' >>{CONFIGURATION}"))
    for finding, node in (("way.questions", host), ("way.orders", host), ("way.orders", other),
                          ("server.config_errors", other)):
        _advised(trial, finding, node, r"site\.yml")
    lab.play_site(cluster)
    told.expect_ready(trial)
    expect(trial, cluster.primary() == trial.primary, f"{trial.primary} was replaced")


def remedies_pgpool_by_hand(trial: Trial) -> None:
    """What Patroni or the guards would have done."""
    cluster, host = trial.cluster, trial.bystander()
    trial.fault(f"replay is paused on {host}", lambda: cluster.sql(host, "SELECT pg_wal_replay_pause()"))
    cluster.sql(host, _advised(trial, "standby.replay_paused", host, r"SELECT \w+\(\)"))
    told.expect_gone(trial, "standby.replay_paused", host)

    slot = cluster.sql(host, SLOT_OF)
    with _unguarded(trial):
        cluster.sql(host, "ALTER SYSTEM SET primary_conninfo = ''")
        cluster.sql(host, "SELECT pg_reload_conf()")
        _run_pgmahout(trial, "standby.not_streaming", host)

        cluster.sql(trial.primary, f"""DO $$ BEGIN LOOP BEGIN
            PERFORM pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE slot_name = '{slot}';
            PERFORM pg_drop_replication_slot('{slot}'); RETURN;
            EXCEPTION WHEN object_in_use THEN NULL; END; END LOOP; END $$""")
        _run_pgmahout(trial, "slot.missing", host)

        cluster.on(host, "ip", "address", "add", f"{cluster.vip}/32", "dev", "lo")
        cluster.on(host, *_advised(trial, "vip.twice", "", "ip address del").split(), f"{cluster.vip}/32", "dev", "lo")
        told.expect_gone(trial, "vip.twice", "")

        cluster.sql(host, "SELECT pg_promote()")
        _advised(trial, "primary.two", "", "pgmahout fence the one that the others do not follow")
        told.follow(trial, "fence", host)
        told.expect_gone(trial, "primary.two", "")
        _run_pgmahout(trial, "node.held", host)
        _run_pgmahout(trial, "node.fenced", host)


def remedies_pgpool_stopped(trial: Trial) -> None:
    cluster = trial.cluster
    stopped = cluster.others(trial.leader)
    _stop(trial, stopped, "pgpool2")
    start = _advised(trial, "watchdog.no_quorum", "", "systemctl start pgpool2")
    _run_on(trial, stopped[0], start)
    told.expect_gone(trial, "watchdog.no_quorum", "")
    _run_on(trial, stopped[1], _advised(trial, "pgpool.silent", stopped[1], "systemctl start pgpool2"))
    told.expect_ready(trial)


def _lose_primary_and_passwords(trial: Trial) -> str:
    """The primary is lost before it can put the passwords back. Returns the remedy."""
    cluster = trial.cluster
    _stop(trial, [trial.primary], "pgmahout-heal")
    cluster.sql(trial.primary, "ALTER ROLE pgmahout_node PASSWORD 'Unknown-to-all'; ALTER ROLE postgres PASSWORD 'Of-today'")
    time.sleep(2)  # until both standbys have replayed it
    trial.power_off(trial.primary)
    return told.expect_finding(trial, "way.questions", trial.standbys[0], "password", "start the old primary")


def remedies_pgpool_passwords_by_the_old_primary(trial: Trial) -> None:
    _lose_primary_and_passwords(trial)
    trial.boot(trial.primary)
    trial.wait_for_writes()
    _finish_with_passwords(trial)


def remedies_pgpool_passwords_by_hand(trial: Trial) -> None:
    cluster = trial.cluster
    expect(trial, "~postgres/.pgpass on every node" in _lose_primary_and_passwords(trial), "the passfile is not named")
    for host in trial.standbys:
        cluster.on(host, "sed", "-i", "s/:postgres:[^:]*$/:postgres:Of-today/", PASSFILE)
    trial.wait_for_writes()
    trial.boot(trial.primary)
    _finish_with_passwords(trial)


def _finish_with_passwords(trial: Trial) -> None:
    cluster = trial.cluster
    told.expect_ready(trial)
    cluster.sql(cluster.primary(), f"ALTER ROLE postgres PASSWORD '{SUPERUSER_PASSWORD}'")
    cluster.everywhere(lambda host: cluster.on(host, "sed", "-i", f"s/:Of-today$/:{SUPERUSER_PASSWORD}/", PASSFILE))


def remedies_patroni_etcd(trial: Trial) -> None:
    stopped = trial.standbys
    _stop(trial, stopped, "pgmahout-etcd")
    _run_on(trial, stopped[0], "systemctl " + _advised(trial, "etcd.no_quorum", "", "start pgmahout-etcd"))
    told.expect_gone(trial, "etcd.no_quorum", "")
    _run_on(trial, stopped[1], _advised(trial, "etcd.stopped", stopped[1], "systemctl start pgmahout-etcd"))
    told.expect_ready(trial)
