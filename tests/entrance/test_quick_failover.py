"""What makes the profile of `pgmahout init` affordable: an address that moves by itself, a cheap rewind, a brake."""
import time

import pytest
from failoverlib import address, scenarios, told
from failoverlib.cluster import HANGS, wait_for
from failoverlib.initial import InitialCluster
from steps import REUSES, changed, is_healthy, played, standing

RECYCLED = """SELECT count(*) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'
  AND right(name, 16) COLLATE "C" > right(pg_walfile_name(pg_current_wal_insert_lsn()), 16)"""
FILES = 40
MEBIBYTE = 1 << 20


@pytest.fixture(scope="module")
def cluster():
    with standing(InitialCluster("initial", reuse=REUSES)) as made:
        made.other_port = 6432
        yield made


@pytest.mark.parametrize("scenario", (address.address_stays, address.address_leaves_before_maintenance,
                                      address.address_holder_loses_power, address.address_holder_is_cut_off,
                                      address.address_holder_has_no_guard), ids=lambda scenario: scenario.__name__)
def test_the_address(cluster, scenario, tmp_path):
    played(cluster, scenario, tmp_path)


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
    played(cluster, scenarios.power_loss_primary_not_leader, tmp_path)
    cluster.everywhere(lambda host: cluster.sql(host, "ALTER SYSTEM RESET min_wal_size"))
    assert [entry["rejoined"] for entry in cluster.journal(old) if "rejoined" in entry][-1] == "rewind"
    recycled = int(cluster.sql(cluster.primary(), RECYCLED)) * 16
    received = int(cluster.on(old, "cat", "/sys/class/net/eth0/statistics/rx_bytes")) // MEBIBYTE
    print(f"      the primary has {recycled} MiB of recycled WAL; the rewound node has received {received} MiB")
    assert recycled > FILES * 16 / 2
    assert received < recycled / 2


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
