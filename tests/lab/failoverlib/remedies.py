"""Brings about what status can find, and then does what status advises. Commands are taken from the printed text."""

from __future__ import annotations

import re
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from failoverlib import lab, told
from failoverlib.administered import SUPERUSER_PASSWORD
from failoverlib.cluster import AS_POSTGRES, TLS, Failed
from failoverlib.operations import CONFIGURATION, expect, pgmahout
from failoverlib.trial import Trial
from failoverlib.ways import SUDOERS
from lablib.systems import SYSTEM

PASSFILE = "/var/lib/postgresql/.pgpass"
SLOT_OF = "SELECT setting FROM pg_settings WHERE name = 'primary_slot_name'"

WAL = "SELECT pg_logical_emit_message(false, '', ''); SELECT pg_switch_wal();"
# Holds that many connections until its input ends.
CROWD = """import socket, sys
held = [socket.create_connection(("localhost", 9999)) for _ in range(int(sys.argv[1]))]
sys.stdin.read()"""
# For Debian's Python, to which Ansible has brought the library. openssl 3.0 cannot date a certificate back.
AGE = """import datetime, sys
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
text, pem = sys.stdin.buffer.read(), serialization.Encoding.PEM
key, old = serialization.load_pem_private_key(text, None), x509.load_pem_x509_certificate(text)
ends = datetime.datetime.now() + datetime.timedelta(days=20)
aged = x509.CertificateBuilder(old.subject, old.subject, old.public_key(), old.serial_number,
                               ends - datetime.timedelta(days=3650), ends, list(old.extensions)).sign(key, hashes.SHA256())
sys.stdout.buffer.write(text.replace(old.public_bytes(pem).strip(), aged.public_bytes(pem).strip()))"""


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
    _advised(trial, "disk.hangs", host, "resume or repair the storage")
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


def _make_older(trial: Trial, host: str, package: str, programs: str, version: str) -> None:
    """Stands in for an older package: dpkg lists it as one, and its programs name another version."""
    older = version[:-1] + ("1" if version.endswith("0") else "0")
    trial.fault(f"{host} has {package} {older}", lambda: trial.cluster.on(host, "sh", "-ec", rf"""
        sed -i '/^Package: {package}$/,/^$/ s/^Version: .*/&~older/' /var/lib/dpkg/status
        LC_ALL=C sed -i 's/{re.escape(version)}\([ \x00]\)/{older}\1/g' {programs}"""))


def _age_certificate(trial: Trial, host: str) -> None:
    """The same key and names, ten years later."""
    file = f"{TLS}/postgresql.pem"
    aged = subprocess.run(["/usr/bin/python3", "-c", AGE], input=trial.cluster.on(host, "cat", file).encode(), check=True,
                          stdout=subprocess.PIPE)
    trial.cluster.put(host, file, aged.stdout, "0600")
    trial.cluster.on(host, "chown", "postgres:", file)


def remedies_by_site(trial: Trial) -> None:
    """Several faults at once, because each run of site.yml takes minutes."""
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
    _age_certificate(trial, host)
    _make_older(trial, host, "pgmahout-node", "/usr/libexec/pgmahout/on_node",
                cluster.on(host, "pgmahout", "--version").split()[-1])
    for finding, node in (("way.questions", host), ("way.orders", host), ("way.orders", other),
                          ("server.config_errors", other), ("certificate.ends", host), ("node.versions", "")):
        _advised(trial, finding, node, r"site\.yml")
    told.expect_finding(trial, "node.versions", "", f" on {host}")
    lab.play_site(cluster)
    told.expect_ready(trial)
    expect(trial, cluster.primary() == trial.primary, f"{trial.primary} was replaced")


def remedies_by_update(trial: Trial) -> None:
    cluster, host = trial.cluster, trial.bystander()
    _make_older(trial, host, f"postgresql-{SYSTEM.postgresql}", f"/usr/lib/postgresql/{SYSTEM.postgresql}/bin/*",
                cluster.sql(host, "SHOW server_version").split()[0])
    told.follow(trial, "restart", host)
    _run_pgmahout(trial, "server.versions", "")


def remedies_pgpool_address(trial: Trial) -> None:
    """The address is moved by hand to a node that does not lead. Without sudo Pgpool-II cannot take it back."""
    cluster, address = trial.cluster, f"{trial.cluster.vip}/32"
    holder = trial.primary  # it leads too
    host = trial.standbys[0]
    with _unguarded(trial):
        trial.fault(f"{holder} loses the address", lambda: cluster.on(
            holder, "sh", "-ec", f"mv {SUDOERS} /root/sudoers; ip -4 address flush to {address}"))
        cluster.on(host, "ip", "address", "add", address, "dev", "eth0")
        _run_on(trial, host, _advised(trial, "vip.elsewhere", host, "ip address del") + f" {address} dev eth0")
        told.expect_gone(trial, "vip.elsewhere", host)
        cluster.on(holder, "mv", "/root/sudoers", SUDOERS)
        _run_on(trial, holder, _advised(trial, "vip.nowhere", "", rf"systemctl restart \S+(?= on {holder})"))
        told.expect_gone(trial, "vip.nowhere", "")


def remedies_pgpool_by_hand(trial: Trial) -> None:
    """What Patroni or the guards would have done."""
    cluster, host = trial.cluster, trial.bystander()
    trial.fault(f"replay is paused on {host}", lambda: cluster.sql(host, "SELECT pg_wal_replay_pause()"))
    cluster.sql(trial.primary, WAL * 3)
    _advised(trial, "standby.behind", host, "check its load")
    cluster.sql(host, _advised(trial, "standby.replay_paused", host, r"SELECT \w+\(\)"))
    told.expect_gone(trial, "standby.replay_paused", host)
    told.expect_gone(trial, "standby.behind", host)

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


def remedies_pgpool_lost_slot(trial: Trial) -> None:
    cluster, host = trial.cluster, trial.bystander()

    def alter(where: str, change: str) -> None:
        cluster.sql(where, f"ALTER SYSTEM {change}")
        cluster.sql(where, "SELECT pg_reload_conf()")

    with _unguarded(trial):
        alter(host, "SET primary_conninfo = ''")
        for limit in ("max_slot_wal_keep_size", "wal_keep_size"):
            alter(trial.primary, f"SET {limit} = '64MB'")
        for _ in range(8):
            cluster.sql(trial.primary, WAL)
            time.sleep(0.5)  # the other standby must keep up
        cluster.sql(trial.primary, "CHECKPOINT")
        for limit in ("max_slot_wal_keep_size", "wal_keep_size"):
            alter(trial.primary, f"RESET {limit}")
        _run_pgmahout(trial, "slot.lost", host)
        alter(trial.primary, "SET synchronous_standby_names = ''")
        _advised(trial, "synchronous.off", trial.primary, "pgmahout-heal sets")


def remedies_pgpool_full_or_mistaken(trial: Trial) -> None:
    cluster, host = trial.cluster, trial.bystander()
    sessions = cluster.on(host, "pgrep", "-cf", "^pgpool: wait for")
    with subprocess.Popen(cluster.argv("exec", host, "--", "python3", "-c", CROWD, sessions), stdin=subprocess.PIPE):
        _advised(trial, "pgpool.full", host, "close idle client connections")
    told.expect_gone(trial, "pgpool.full", host)

    with _unguarded(trial):
        trial.fault(f"Pgpool-II is told that {host} is primary", lambda: cluster.pcp(
            trial.leader, "pcp_promote_node", "-n", str(cluster.node(host).number)))
        _run_pgmahout(trial, "pgpool.wrong_primary", host)


def remedies_pgpool_two_leaders(trial: Trial) -> None:
    """The leader is a standby, so that the primary keeps its quorum."""
    cluster, cut_off = trial.cluster, trial.leader
    trial.fault(f"{cut_off} is cut off from the other nodes",
                lambda: cluster.lab("partition", cut_off, "--from", *cluster.others(cut_off)))
    restart = _advised(trial, "watchdog.two_leaders", "", "systemctl restart pgpool2")
    cluster.lab("heal")
    _run_on(trial, cut_off, restart)
    told.expect_ready(trial)


def remedies_pgpool_claim(trial: Trial) -> None:
    """Of five nodes, the one that a failover set out to promote is lost with the primary. Its claim is written by hand."""
    cluster, claimant = trial.cluster, trial.bystander()
    left = cluster.others(trial.primary, claimant)
    timeline = int(cluster.sql(trial.primary, "SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)"), 16)

    def on_standbys(*statements: str) -> None:
        cluster.everywhere(lambda host: cluster.on(host, *AS_POSTGRES, "psql", "-X", *(f"-c{each}" for each in statements)),
                           left)

    on_standbys("SET pgmahout.claimed = ''", f"ALTER SYSTEM SET pgmahout.claimed = '{timeline + 1} {claimant}'",
                "SELECT pg_reload_conf()")
    trial.power_off(trial.primary, claimant)
    told.expect_finding(trial, "primary.none", "", f"set out to promote {claimant}")
    said = pgmahout(cluster, "status", "--json").said
    on_standbys(*re.findall(r"(ALTER SYSTEM SET pgmahout.claimed = ''), then (SELECT \w+\(\))", said)[0])
    trial.wait_for_writes()
    for host in (trial.primary, claimant):
        trial.boot(host)


def remedies_pgpool_stopped(trial: Trial) -> None:
    cluster = trial.cluster
    stopped = cluster.others(trial.leader)
    _stop(trial, stopped, "pgpool2")
    start = _advised(trial, "watchdog.no_quorum", "", "systemctl start pgpool2")
    _advised(trial, "vip.nowhere", "", "takes it once there is a quorum")
    _run_on(trial, stopped[0], start)
    told.expect_gone(trial, "vip.nowhere", "")
    told.expect_gone(trial, "watchdog.no_quorum", "")
    _run_on(trial, stopped[1], _advised(trial, "pgpool.silent", stopped[1], "systemctl start pgpool2"))
    told.expect_ready(trial)


def _lose_passwords(trial: Trial) -> None:
    _stop(trial, [trial.primary], "pgmahout-heal")
    trial.cluster.sql(trial.primary, "ALTER ROLE pgmahout_node PASSWORD 'Unknown-to-all'; ALTER ROLE postgres PASSWORD 'Of-today'")
    time.sleep(2)  # until both standbys have replayed it


def _lose_primary_and_passwords(trial: Trial) -> str:
    """The primary is lost before it can put the passwords back. Returns the remedy."""
    _lose_passwords(trial)
    trial.power_off(trial.primary)
    return told.expect_finding(trial, "way.questions", trial.standbys[0], "password", "start the old primary")


def remedies_pgpool_passwords_by_the_old_primary(trial: Trial) -> None:
    _lose_primary_and_passwords(trial)
    trial.boot(trial.primary)
    trial.wait_for_writes()
    _finish_with_passwords(trial)


def remedies_pgpool_passwords_past_the_gate(trial: Trial) -> None:
    """The old primary comes up in recovery, as it also does if a failover fences it just behind its gate."""
    cluster, host = trial.cluster, trial.primary
    _lose_passwords(trial)
    _stop(trial, [host], "pgmahout-guard", cluster.unit)
    major = cluster.unit.partition("@")[2].split("-")[0]
    cluster.on(host, "sh", "-c", f"pg_ctlcluster --skip-systemctl-redirect {major} main start </dev/null >/dev/null 2>&1", seconds=90)
    expect(trial, cluster.sql(host, "SELECT pg_is_in_recovery()") == "t", f"{host} is not in recovery")
    cluster.on(host, "systemctl", "start", "pgmahout-guard", "pgmahout-heal")
    trial.note(f"{host} runs in recovery, and is guarded again")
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


def remedies_patroni_silent(trial: Trial) -> None:
    host = trial.bystander()
    with _unguarded(trial):
        trial.fault(f"Patroni hangs on {host}", lambda: trial.cluster.on(
            host, "systemctl", "kill", "--kill-whom=main", "-sSTOP", trial.cluster.unit))
        _run_on(trial, host, _advised(trial, "patroni.silent", host, r"systemctl restart \S+"))
        told.expect_gone(trial, "patroni.silent", host)


def remedies_patroni_etcd(trial: Trial) -> None:
    stopped = trial.standbys
    _stop(trial, stopped, "pgmahout-etcd")
    _run_on(trial, stopped[0], "systemctl " + _advised(trial, "etcd.no_quorum", "", "start pgmahout-etcd"))
    told.expect_gone(trial, "etcd.no_quorum", "")
    _run_on(trial, stopped[1], _advised(trial, "etcd.stopped", stopped[1], "systemctl start pgmahout-etcd"))
    told.expect_ready(trial)
