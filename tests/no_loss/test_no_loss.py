"""What administrators and applications do when commits hang. No row that a client saw committed goes missing in silence."""

import re
import subprocess
import time
from contextlib import contextmanager

from failoverlib import kinds
from failoverlib.cluster import AS_POSTGRES, HANGS, run, wait_for
from failoverlib.operations import REFUSED, once_allowed, pgmahout
from harness import stories
from lablib.systems import SYSTEM
from steps import ask, changed, clients_home, is_healthy, refreshed

BIN = f"/usr/lib/postgresql/{SYSTEM.postgresql}/bin"
# Far longer than a commit that is acknowledged, or a failover that works.
WAITING, REFUSING = 4, 20


def prepared(cluster):
    """The primary, the other servers, and an empty table."""
    refreshed(cluster)
    is_healthy(cluster)
    primary = cluster.primary()
    cluster.sql(primary, "DROP TABLE IF EXISTS kept; CREATE TABLE kept (id int PRIMARY KEY)")
    assert wait_for(lambda: pgmahout(cluster, "status").code == 0, HANGS), pgmahout(cluster, "status").said
    return primary, [host for host in cluster.servers if host != primary]


def ends_well(cluster):
    is_healthy(cluster)
    cluster.hurt = False


def psql_on(cluster, host, *statements, signal="KILL"):
    words = [word for statement in statements for word in ("-c", statement)]
    return cluster.argv("exec", host, "--", *AS_POSTGRES, "timeout", "--foreground", "--preserve-status", "-k", "6", "-s", signal,
                        str(WAITING), "psql", "-XAt", "-v", "ON_ERROR_STOP=1", *words)


def commits(cluster, host, statement, signal="KILL"):
    return run(*psql_on(cluster, host, statement, signal=signal)).returncode == 0


def rows(cluster):
    return cluster.sql(cluster.primary(), "SELECT count(*) FROM kept")


def alter(cluster, host, change):
    cluster.sql(host, f"ALTER SYSTEM {change}")
    cluster.sql(host, "SELECT pg_reload_conf()")


def findings(cluster):
    return {each["id"]: each for each in pgmahout(cluster, "status", "--json").document()["findings"]}


def history(cluster):
    return pgmahout(cluster, "history", "--json").document()["timelines"]


@contextmanager
def without_standbys(cluster, primary):
    """Their hosts answer and vote, and get no WAL. Neither does any repair reach the primary's server."""
    addresses = ", ".join(cluster.node(host).address for host in cluster.others(primary))
    others = cluster.others(primary)
    for host in others:
        if host == cluster.witness:
            cluster.on(host, "systemctl", "stop", "pgmahout-guard")
        else:
            cluster.on(host, "systemctl", "stop", "pgmahout-heal", cluster.unit, seconds=90)
    assert wait_for(lambda: cluster.sql(primary, f"SELECT count(*) FROM pg_stat_replication WHERE host(client_addr) = "
                                                 f"ANY ('{{{addresses}}}') AND application_name LIKE 'postgres%' AND "
                                                 "pid IN (SELECT active_pid FROM pg_replication_slots)") == "0", HANGS)
    yield
    for host in others:
        cluster.on(host, "systemctl", "start", "--no-block", "pgmahout-guard", "pgmahout-heal",
                   *(() if host == cluster.witness else (cluster.unit,)))


def successor_among_stopped_standbys(cluster):
    """Patroni has struck them from its list of synchronous standbys, and so elects none."""
    if cluster.stack == "patroni":
        assert wait_for(lambda: pgmahout(cluster, "failover", "--allow-data-loss", "--yes").code == 0 or cluster.primaries(), HANGS)
    return cluster.primary()


def emptied_names_acknowledge_nothing(cluster):
    primary, _ = prepared(cluster)
    with without_standbys(cluster, primary):
        cluster.on(primary, "systemctl", "stop", "pgmahout-heal")
        alter(cluster, primary, "SET synchronous_standby_names = ''")
        said = run(*psql_on(cluster, primary, "INSERT INTO kept VALUES (1)"))
        assert said.returncode != 0 and "pgmahout go-alone" in said.stdout, said.stdout
        cluster.on(primary, "systemctl", "start", "pgmahout-heal")
        assert wait_for(lambda: cluster.sql(primary, "SHOW synchronous_standby_names"), HANGS)
        alter(cluster, primary, "SET synchronous_commit = off")
        assert not commits(cluster, primary, "INSERT INTO kept VALUES (2)")
        alter(cluster, primary, "RESET synchronous_commit")
    ends_well(cluster)


def a_copy_of_a_standby_acknowledges_nothing(cluster):
    """On that standby's own host, with its name, its password and its slot."""
    primary, (standby, *_) = prepared(cluster)
    conninfo = (f"host={cluster.node(primary).address} application_name={standby} passfile=/var/lib/postgresql/.pgpass "
                f"user={cluster.sql(primary, 'SELECT usename FROM pg_stat_replication LIMIT 1')}")
    limits = cluster.sql(standby, "SELECT string_agg(name || '=' || setting, E'\\n') FROM pg_settings WHERE name IN "
                                  "('max_connections', 'max_wal_senders', 'max_worker_processes')")
    cluster.on(standby, *AS_POSTGRES, "sh", "-ec", f"""
        {BIN}/pg_basebackup -D /tmp/reports -c fast -d '{conninfo.replace(cluster.node(primary).address, cluster.node(standby).address)}'
        cd /tmp/reports; touch standby.signal; echo 'local all all trust' >pg_hba.conf
        printf '%s\\n' port=5433 '{limits}' "primary_conninfo='{conninfo}'" >postgresql.conf
        echo "primary_slot_name=''" >>postgresql.auto.conf
        {BIN}/pg_ctl -D . -l log start""", seconds=120)
    assert wait_for(lambda: cluster.sql(primary, f"SELECT count(*) FROM pg_stat_replication WHERE application_name LIKE "
                                                 f"'%{standby}' AND state = 'streaming'") == "2", HANGS)
    with without_standbys(cluster, primary):
        assert not commits(cluster, primary, "INSERT INTO kept VALUES (1)")
        assert "replication.stranger" in findings(cluster)
        cluster.on(standby, *AS_POSTGRES, "sh", "-ec", f"{BIN}/pg_ctl -D /tmp/reports -m immediate stop; rm -r /tmp/reports")
    ends_well(cluster)


def a_cancelled_commit_is_no_success_behind_a_partition(cluster):
    primary, _ = prepared(cluster)
    insert = "INSERT INTO kept VALUES (1) ON CONFLICT DO NOTHING"
    # The guard would stop the server before the timeout.
    cluster.on(primary, "systemctl", "stop", "pgmahout-guard")
    cluster.lab("partition", primary, "--from", *cluster.others(primary))
    assert not commits(cluster, primary, insert, signal="INT")
    assert not commits(cluster, primary, insert, signal="INT")
    cluster.lab("kill", primary)
    cluster.lab("heal")
    assert rows(cluster) == "0"
    cluster.lab("boot", primary)
    ends_well(cluster)
    assert history(cluster)[-1]["loss"] == "none"


def a_terminated_commit_is_reported_by_the_old_primary(cluster):
    """Other sessions see its row, so a retry may take it for committed."""
    primary, _ = prepared(cluster)
    with without_standbys(cluster, primary):
        with subprocess.Popen(psql_on(cluster, primary, "INSERT INTO kept VALUES (1)")) as client:
            assert wait_for(lambda: cluster.sql(primary, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
                                                         "WHERE wait_event = 'SyncRep' AND query LIKE 'INSERT%'"), WAITING, 0.1)
        assert client.returncode != 0 and rows(cluster) == "1"
        assert not commits(cluster, primary, "INSERT INTO kept VALUES (1) ON CONFLICT (id) DO UPDATE SET id = excluded.id")
        cluster.lab("kill", primary)
    successor_among_stopped_standbys(cluster)
    assert rows(cluster) == "0"
    cluster.lab("boot", primary)
    ends_well(cluster)
    assert history(cluster)[-1]["loss"] == "certain"


def go_alone(cluster, primary):
    assert wait_for(lambda: "go-alone" in findings(cluster).get("synchronous.blocked", {}).get("next", ""), HANGS)
    assert "one disk only" in " ".join(changed(cluster, "go-alone").said.split())
    assert commits(cluster, primary, "INSERT INTO kept SELECT generate_series(1, 1000)")


def going_alone_ends_by_itself(cluster):
    primary, _ = prepared(cluster)
    with without_standbys(cluster, primary):
        go_alone(cluster, primary)
    assert wait_for(lambda: not any(cluster.everywhere(lambda host: cluster.try_on(host, "ls", "/var/lib/pgmahout/alone.json"))), HANGS)
    is_healthy(cluster)
    cluster.lab("kill", primary)
    assert rows(cluster) == "1000"
    cluster.lab("boot", primary)
    ends_well(cluster)
    assert history(cluster)[-1]["loss"] == "none"


def no_failover_has_a_proof_after_going_alone(cluster):
    primary, standbys = prepared(cluster)
    with without_standbys(cluster, primary):
        go_alone(cluster, primary)
        cluster.lab("kill", primary)
    assert wait_for(lambda: all(cluster.try_on(host, *AS_POSTGRES, "psql", "-XAtc", "SELECT 1") for host in standbys), HANGS)
    time.sleep(REFUSING)
    assert not cluster.primaries()
    refused = once_allowed(cluster, "failover", "--yes")
    assert refused.code == REFUSED and "without a standby" in " ".join(refused.said.split()), refused.said
    assert wait_for(lambda: pgmahout(cluster, "failover", "--allow-data-loss", "--yes").code == 0 or cluster.primaries(), HANGS)
    assert wait_for(lambda: history(cluster)[-1]["loss"] == "unknown", HANGS)
    cluster.lab("boot", primary)
    ends_well(cluster)
    assert history(cluster)[-1]["loss"] == "certain"


@contextmanager
def started_by_hand(cluster):
    """A primary without the commit guard and without names, which has committed alone. It then loses power."""
    primary, _ = prepared(cluster)
    data, file = (cluster.sql(primary, f"SHOW {name}") for name in ("data_directory", "config_file"))
    changed(cluster, "pause", "--reason", "a start by hand")
    cluster.on(primary, "systemctl", "stop", "pgmahout-heal", "pgmahout-guard")
    # A paused Patroni leaves the server alone, and keeps the leader's key for it.
    if cluster.stack != "patroni":
        cluster.on(primary, "systemctl", "stop", cluster.unit, seconds=90)
        cluster.on(primary, "rm", f"{data}/standby.signal")
    cluster.on(primary, *AS_POSTGRES, f"{BIN}/pg_ctl", "restart", "-D", data, "-l", "/tmp/by-hand.log", "-o",
               f"-c config_file={file} -c shared_preload_libraries= -c synchronous_standby_names=")
    changed(cluster, "resume")
    with without_standbys(cluster, primary):
        assert commits(cluster, primary, "INSERT INTO kept VALUES (1)")
        yield primary
        cluster.lab("kill", primary)


def a_primary_that_nobody_watched_corrects_the_history(cluster):
    with started_by_hand(cluster) as primary:
        pass
    successor_among_stopped_standbys(cluster)
    assert rows(cluster) == "0"
    cluster.lab("boot", primary)
    ends_well(cluster)
    assert history(cluster)[-1]["loss"] == "certain"
    metrics = ("cat", "/run/pgmahout-metrics/pgmahout.prom")
    assert wait_for(lambda: re.search(r"^pgmahout_last_change_loss\S* 2", cluster.on(primary, *metrics), re.M), HANGS)


def planned_changes_keep_unlogged_rows(cluster):
    primary, _ = prepared(cluster)
    cluster.sql(primary, "DROP TABLE kept; CREATE UNLOGGED TABLE kept AS SELECT generate_series(1, 1000)")
    changed(cluster, "restart")
    assert rows(cluster) == "1000"
    is_healthy(cluster)
    refused = once_allowed(cluster, "switchover", "--yes")
    assert refused.code == REFUSED and "--allow-unlogged-loss" in refused.said, refused.said
    assert pgmahout(cluster, "reboot", primary, "--yes", seconds=HANGS).code == 0
    assert (cluster.primary(), rows(cluster)) == (primary, "1000")
    assert "failover.paused" not in findings(cluster)
    changed(cluster, "switchover", "--allow-unlogged-loss")
    assert rows(cluster) == "0"
    changed(cluster, "switchover")
    ends_well(cluster)


def survives(cluster, survivor):
    lost = cluster.others(survivor)
    clients_home(cluster).mkdir(exist_ok=True)
    cluster.sql(cluster.primary(), "INSERT INTO kept SELECT generate_series(1, 1000)")
    assert wait_for(lambda: cluster.sql(survivor, "SELECT count(*) FROM kept") == "1000", HANGS)
    assert once_allowed(cluster, "go-alone", "--survivor", survivor, "--yes").code == REFUSED
    cluster.lab("kill", *lost)
    time.sleep(WAITING)
    assert "may have had commits" in " ".join(changed(cluster, "go-alone", "--survivor", survivor).said.split())
    serves(cluster)
    return lost


def serves(cluster):
    words = f"host={cluster.vip} port=5000 user=ledger dbname=ledger connect_timeout=3"
    assert wait_for(lambda: ask(cluster, words, "CREATE TABLE t (); DROP TABLE t; SELECT 1") == "1", HANGS)


def a_standby_survives_and_the_others_return(cluster):
    _, (survivor, *_) = prepared(cluster)
    lost = survives(cluster, survivor)
    cluster.lab("boot", *lost)
    until = time.monotonic() + REFUSING
    while time.monotonic() < until:
        assert cluster.primaries() == [survivor]
    assert rows(cluster) == "1000"
    # Their etcd has been shut out.
    if cluster.stack != "patroni":
        ends_well(cluster)


@stories(servers=(kinds.INITIAL, (
    emptied_names_acknowledge_nothing, a_copy_of_a_standby_acknowledges_nothing, a_cancelled_commit_is_no_success_behind_a_partition,
    a_terminated_commit_is_reported_by_the_old_primary, going_alone_ends_by_itself, no_failover_has_a_proof_after_going_alone,
    planned_changes_keep_unlogged_rows, a_primary_that_nobody_watched_corrects_the_history, a_standby_survives_and_the_others_return)))
def test_no_loss(cluster, step):
    step(cluster)
