"""What makes the profile of `pgmahout init` affordable: an address that stays, a cheap rewind, a brake."""
import re
import subprocess
import sys
import time
from contextlib import contextmanager

import pytest
from failoverlib import address, kinds, lab, scenarios, site, stacks, told, watch
from failoverlib.cluster import AS_POSTGRES, HANGS, STACK, run, wait_for
from failoverlib.operations import PGMAHOUT
from ledgerlib import receipts
from steps import changed, is_healthy, played

RECYCLED = """SELECT count(*) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'
  AND right(name, 16) COLLATE "C" > right(pg_walfile_name(pg_current_wal_insert_lsn()), 16)"""
# Each asks for TLS, as a login begins, and has no timeout.
PATIENT_CLIENTS = """
import select, socket, sys, time
clients = []
print("begun", flush=True)
for _ in range(30):
    clients.append(socket.create_connection((sys.argv[1], 5000)))
    clients[-1].send(bytes.fromhex("0000000804d2162f"))
    time.sleep(0.2)
time.sleep(8)
print(len(clients) - len(select.select(clients, [], [], 0)[0]), "wait")
"""
DIVERGE = """kill -STOP $(psql -XAtc "SELECT pid FROM pg_stat_replication")
psql -c "SET synchronous_commit = local; SELECT pg_logical_emit_message(true, '', '')"
"""
FILES = 40
MEBIBYTE = 1 << 20
pytestmark = pytest.mark.cluster(kinds.INITIAL)


@pytest.fixture(scope="module")
def cluster(cluster):
    cluster.other_port = 6432
    return cluster


def no_client_is_left_waiting(trial):
    """The primary loses power with WAL of its own. HAProxy is still connecting some clients when it gives that host up."""
    words = trial.cluster.argv("run", "--", sys.executable, "-c", PATIENT_CLIENTS, trial.cluster.node(trial.standbys[0]).address)
    with subprocess.Popen(words, stdout=subprocess.PIPE, text=True) as clients:
        clients.stdout.readline()
        trial.cluster.on(trial.primary, *AS_POSTGRES, "sh", "-ec", DIVERGE)
        scenarios.power_loss(trial, trial.primary)
        assert clients.stdout.read() == "0 wait\n"


def test_a_rewind_leaves_recycled_wal_behind(cluster, tmp_path):
    is_healthy(cluster)
    old = cluster.primary()
    cluster.everywhere(lambda host: cluster.sql(host, "ALTER SYSTEM SET min_wal_size = '1GB'"))
    cluster.everywhere(lambda host: cluster.sql(host, "SELECT pg_reload_conf()"))
    cluster.sql(old, f"SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal() FROM generate_series(1, {FILES})")
    for _ in range(2):
        cluster.sql(old, "SELECT pg_logical_emit_message(true, '', '')")
        time.sleep(3)  # Patroni moves the standbys' slots on in its next loop
        for host in (old, *cluster.others(old)):
            cluster.sql(host, "CHECKPOINT")
    cluster.forget_changes()
    played(cluster, no_client_is_left_waiting, tmp_path)
    cluster.everywhere(lambda host: cluster.sql(host, "ALTER SYSTEM RESET min_wal_size"))
    cluster.everywhere(lambda host: cluster.sql(host, "SELECT pg_reload_conf()"))
    assert [entry["rejoined"] for entry in cluster.journal(old) if "rejoined" in entry][-1] == "rewind"
    recycled = int(cluster.sql(cluster.primary(), RECYCLED)) * 16
    whole = int(cluster.sql(cluster.primary(), "SELECT sum(size) FROM pg_ls_waldir()")) // MEBIBYTE
    received = int(cluster.on(old, "cat", "/sys/class/net/eth0/statistics/rx_bytes")) // MEBIBYTE
    print(f"      the primary has {whole} MiB of WAL, {recycled} of them recycled; the rewound node has received {received} MiB")
    assert recycled >= 128, "this proves nothing"
    assert received < whole


def test_the_brake_keeps_a_primary_that_pauses(cluster, tmp_path):
    """Without earlier changes the same pause costs a failover."""
    def pauses(trial):
        trial.fault(f"{trial.primary} is paused", lambda: cluster.lab("pause", trial.primary))
        time.sleep(7)
        trial.repair(trial.primary, "it goes on", lambda: cluster.lab("resume", trial.primary))
        trial.wait_for_writes()

    def counts(changes):
        return lambda: all(len([time for time in cluster.try_on(host, "cat", "/run/postgresql/.pgmahout-changes").split()
                                if time != "-1"]) == changes + 1 for host in cluster.names)

    is_healthy(cluster)
    cluster.forget_changes()
    assert wait_for(counts(0), HANGS)
    first = cluster.primary()
    played(cluster, pauses, tmp_path)
    assert cluster.primary() != first
    changed(cluster, "switchover")
    assert wait_for(counts(2), HANGS)
    third = cluster.primary()
    played(cluster, pauses, tmp_path)
    assert cluster.primary() == third

    def dies(trial):
        scenarios.power_loss(trial, trial.primary)
        told.expect_replaced(trial)

    played(cluster, dies, tmp_path)


@contextmanager
def unnoticed(cluster, what, directory):
    """The address stays, and a client of PgBouncer gets no error."""
    with address.staying(cluster), watch.writer(cluster, directory / "notes", f"{what}-{time.time():.0f}", cluster.vip, 6432):
        yield
    noted = receipts.read(directory / "notes")
    print(f"      {what}: the longest gap {noted.longest().seconds:.2f} s")
    assert not noted.errors


@pytest.mark.skipif(STACK != "pgpool", reason="Patroni has no watchdog")
def test_a_new_watchdog_key(cluster, tmp_path):
    def started():
        return set(cluster.everywhere(lambda host: cluster.on(host, "systemctl", "show", "-P", "InvocationID", "pgpool2")))

    is_healthy(cluster)
    before = started()
    with unnoticed(cluster, "key", tmp_path):
        assert run(PGMAHOUT, "passwords", "--new", "--watchdog", "-i", cluster.inventory).returncode == 0
        lab.play_site(cluster)
    assert not started() & before


@pytest.mark.skipif(STACK != "pgpool", reason="Patroni keeps three nodes; tests/cluster/test_nodes.py removes a fourth")
def test_a_node_is_removed(cluster, tmp_path):
    """It comes last."""
    leaving = cluster.names[-1]
    is_healthy(cluster)
    if cluster.primary() == leaving:
        changed(cluster, "switchover")
    cluster.move_address(leaving)
    assert cluster.holders() == [leaving]
    named = ("-e", f"node={leaving}", "-e", f"confirm={leaving}")
    stacks.playbook(cluster, "playbooks/retire_node.yml", *named)
    assert leaving not in cluster.holders()
    hosts = cluster.inventory / "hosts.yml"
    hosts.write_text(re.sub(rf"    {leaving}:\n(      .*\n)+", "", hosts.read_text()))
    cluster.nodes, cluster.names = cluster.nodes[:-1], cluster.names[:-1]
    with unnoticed(cluster, "removal", tmp_path):
        stacks.playbook(cluster, "playbooks/remove_node.yml", *named)
    site.verified(cluster)
