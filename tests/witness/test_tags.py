"""The third standby is delayed, and so is never promoted and gets no reads. The tests are one story."""

import re
import time

import pytest
from failoverlib import kinds, site, told
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, ROOT, STACK, run, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import REFUSED, pgmahout
from steps import changed, is_healthy, played
from third_host import THIRD, succeeds

DELAY = 30
STAGES = "--tags=tools,postgresql,standbys,guard,pgpool,haproxy,monitoring,verify"
pytestmark = pytest.mark.cluster(kinds.INITIAL)


def readers(cluster):
    """The servers behind the read port of every node. With Patroni all have the same cluster_name."""
    started = "SELECT extract(epoch FROM pg_postmaster_start_time())"
    names = {cluster.sql(name, started): name for name in cluster.names}

    def server(address):
        return run(*cluster.argv("run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", "psql", "-XAtqw",
                                 f"host={address} port=5001 user=ledger dbname=ledger", "-c",
                                 started)).stdout.strip()
    return {names.get(server(node.address)) for node in cluster.nodes for _ in range(3)}


def primary_lost(trial):
    """Commits wait until it is back, because the tagged standby confirms none."""
    successor = trial.cluster.others(trial.primary, THIRD)[0]
    trial.power_off(trial.primary)
    assert trial.cluster.primary() == successor
    trial.boot(trial.primary)


def has_table(cluster, name):
    return cluster.psql(THIRD, "ledger", f"SELECT to_regclass('{name}') IS NOT NULL") == "t"


def test_a_delayed_standby_stays_delayed_through_a_failover(cluster, tmp_path):
    is_healthy(cluster)
    if cluster.primary() == THIRD:
        changed(cluster, "switchover")
    (cluster.inventory / "host_vars").mkdir(exist_ok=True)
    (cluster.inventory / f"host_vars/{THIRD}.yml").write_text(f"pgmahout_delay_seconds: {DELAY}\n", "utf-8")
    cluster.delayed, cluster.never_promoted = THIRD, (THIRD,)
    play_site(cluster, STAGES)
    is_healthy(cluster)
    assert pgmahout(cluster, "switchover", "--to", THIRD, "--yes").code == REFUSED
    assert readers(cluster) == set(cluster.others(cluster.primary(), THIRD))
    cluster.forget_changes()

    def failed_over(trial):
        for name, then in (("before", primary_lost), ("after", told.expect_ready)):
            made = time.monotonic()
            cluster.psql(cluster.primary(), "ledger", f"CREATE TABLE {name} ()")
            then(trial)
            assert not has_table(cluster, name) or time.monotonic() - made > DELAY
            assert wait_for(lambda name=name: has_table(cluster, name), HANGS, 1)
            assert time.monotonic() - made > DELAY
    played(cluster, failed_over, tmp_path)
    assert "clone" not in [entry.get("rejoined") for entry in cluster.journal(THIRD)][-1:]


def test_it_holds_up_no_backup_and_is_no_fault(cluster):
    cluster.sql(cluster.primary(), "SELECT pg_logical_emit_message(true, 'filler', repeat('x', 64 << 20))")
    assert wait_for(lambda: pgmahout(cluster, "backup").code == 0, HANGS, 3)
    cluster.sql(cluster.primary(), "SELECT pg_logical_emit_message(true, 'filler', repeat('x', 64 << 20))")
    status = succeeds(cluster, "status", "--json").document()
    assert status["nodes"][-1]["lag_bytes"] > 32 << 20
    assert not [finding for finding in status["findings"] if finding["node"] == THIRD]
    site.verified(cluster)


def test_the_manual_rescues_a_dropped_table(cluster):
    page = (ROOT / "docs/tags.md").read_text().partition("## Rescuing a dropped table")[2]
    commands = re.findall(r"^    (\S.*)", page.replace("\\\n", ""), re.M)
    primary = cluster.primary()
    cluster.psql(primary, "ledger", "CREATE TABLE orders AS SELECT generate_series(1, 1000) AS n")
    assert wait_for(lambda: has_table(cluster, "orders"), HANGS, 1)
    cluster.psql(primary, "ledger", "DROP TABLE orders")
    assert len(commands) == 3
    before, after = re.findall(r"`pgmahout (\w+)`", page)
    if STACK == "patroni":
        changed(cluster, before)
    for command in commands:
        cluster.on(THIRD, "sh", "-ec", "cd /; " + command.replace("shop", "ledger").replace("postgres1", cluster.node(primary).address))
        if "pause" in command:
            time.sleep(DELAY + 5)
    if STACK == "patroni":
        changed(cluster, after)
    assert cluster.psql(primary, "ledger", "SELECT count(*) FROM orders") == "1000"
    assert cluster.sql(THIRD, "SELECT pg_is_wal_replay_paused()") == "f"
