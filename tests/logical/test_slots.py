"""A subscriber copies the ledger through changes of primary. The setting is turned on in a cluster that runs."""
import time
from concurrent.futures import ThreadPoolExecutor

import extension
import pytest
import subscribers
from failoverlib import kinds, lab, scenarios, site, told
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.operations import REFUSED, pgmahout
from lablib.systems import SYSTEM
from steps import changed, is_healthy, played

BY_POSTGRESQL = SYSTEM.postgresql >= 17
SETTINGS = "pgmahout_logical_slots: true\n" + (
    "" if BY_POSTGRESQL else "pgmahout_postgresql_settings: {shared_preload_libraries: pg_failover_slots}\n")
ROWS = "select count(*), md5(string_agg(run || id, ',' order by run collate \"C\", id)) from ledger"
LOG = f"/var/log/postgresql/postgresql-{SYSTEM.postgresql}-main.log"
pytestmark = pytest.mark.cluster(kinds.INITIAL)


@pytest.fixture(scope="module")
def cluster(cluster):
    if not BY_POSTGRESQL:
        extension.install(cluster)
    cluster.configure(SETTINGS)
    cluster.other_port = 5000
    lab.play_site(cluster, "-e", "pgmahout_restart_primary=true")
    return cluster


@pytest.fixture(scope="module")
def copy(cluster):
    subscribers.publish(cluster)
    with subscribers.subscriber(cluster) as made:
        made.subscribe("whole")
        yield made
        made.unsubscribe("whole")


@pytest.fixture(autouse=True)
def from_a_ready_cluster_to_the_same_rows(cluster, copy):
    """The ledger's own audit shows that the primary has every acknowledged row."""
    is_healthy(cluster)
    cluster.forget_changes()
    would_survive(cluster)
    yield
    assert wait_for(lambda: copy.sql("whole", ROWS) == cluster.psql(cluster.primary(), "ledger", ROWS), 60)
    print(f"      the subscriber has the primary's {copy.sql('whole', ROWS).split('|')[0]} rows")


def fate(cluster, name):
    slots = pgmahout(cluster, "status", "--json").document().get("logical_slots", [])
    return next((slot for slot in slots if slot["name"] == name), {})


def would_survive(cluster):
    begun = time.monotonic()
    assert wait_for(lambda: fate(cluster, "whole").get("survives"), HANGS, 2), pgmahout(cluster, "status").said
    print(f"      the slot would survive after {time.monotonic() - begun:.0f} s")


def arrives(trial, copy):
    mark = f"mark-{time.time()}"
    begun = time.monotonic()
    trial.cluster.psql(trial.cluster.primary(), "ledger", f"insert into ledger values ('{mark}', 1)")
    assert wait_for(lambda: copy.sql("whole", f"select 1 from ledger where run = '{mark}'"), 60)
    trial.note(f"a new row is at the subscriber after {time.monotonic() - begun:.1f} s")


def test_switchover_and_back(cluster, copy, tmp_path):
    def there_and_back(trial):
        trial.fault("switchover", lambda: changed(cluster, "switchover"))
        arrives(trial, copy)
        would_survive(cluster)
        changed(cluster, "switchover", "--to", trial.primary)
        assert told.last_change(trial)["lost_slots"] == []

    assert "logical slot whole: in use, keeps" in pgmahout(cluster, "status").said
    played(cluster, there_and_back, tmp_path)


def test_power_loss_with_a_row_that_no_standby_has(cluster, copy, tmp_path):
    """A slot without failover is not held back, which shows that the row could have left."""
    def unshared(trial):
        others = ", ".join(cluster.node(host).address for host in trial.standbys)
        if BY_POSTGRESQL:
            copy.subscribe("hasty", failover=False)
            assert wait_for(lambda: copy.sql("hasty", "select 1 from ledger limit 1"), HANGS)
        cluster.on(trial.primary, "sh", "-ec", f"""
            nft 'add table ip unshared; add chain ip unshared out {{ type filter hook output priority 0; }};
                 add rule ip unshared out ip daddr {{ {others} }} tcp sport 5432 meta length > 400 drop'
            runuser -u postgres -- psql -d ledger -c "set synchronous_commit = local;
              insert into ledger select 'unshared', generate_series(1, 100)"; sleep 1""")
        scenarios.power_loss(trial, trial.primary)
        count = "select count(*) from ledger where run = 'unshared'"
        assert cluster.psql(cluster.primary(), "ledger", count) == copy.sql("whole", count) == "0"
        if BY_POSTGRESQL:
            assert copy.sql("hasty", count) == "100"
            assert told.last_change(trial)["lost_slots"] == ["hasty"]
            told.expect_finding(trial, "logical.lost", cluster.primary(), "hasty")

    played(cluster, unshared, tmp_path)
    if BY_POSTGRESQL:
        copy.unsubscribe("hasty")


def test_a_slot_that_restarts_amid_transactions(cluster, copy, tmp_path):
    """A copy of its positions alone skips every commit from there to the promotion."""
    overlapping = """for n in $(seq 8); do
        psql -qd ledger -c "begin; insert into ledger values ('overlap-$$', $n); select pg_sleep(3); commit" &
        sleep 0.3; psql -qc checkpoint; sleep 1
      done; wait"""

    def amid(trial):
        with ThreadPoolExecutor() as pool:
            writing = pool.submit(cluster.on, trial.primary, *AS_POSTGRES, "sh", "-c", overlapping)
            time.sleep(8)
            copy.sql("whole", "alter subscription whole disable")
            writing.result()
        would_survive(cluster)
        scenarios.power_loss(trial, trial.primary)
        assert told.last_change(trial)["lost_slots"] == []
        copy.sql("whole", "alter subscription whole enable")

    played(cluster, amid, tmp_path)


def test_a_dead_standby_stalls_no_subscriber(cluster, copy, tmp_path):
    def dead_standby(trial):
        away = next(host for host in trial.standbys if host not in cluster.holders())
        trial.power_off(away)
        arrives(trial, copy)
        trial.boot(away)

    played(cluster, dead_standby, tmp_path)


def test_a_partition(cluster, tmp_path):
    """The standbys' workers then wait for an answer of the primary."""
    played(cluster, scenarios.partition_primary, tmp_path)


def test_a_client_that_confirms_nothing(cluster, tmp_path):
    """It has a node's name at first. The old primary must stop in order, and so without waiting for it."""
    def stuck(trial):
        subscribers.make_slot(cluster, "stuck", failover=False)
        with subscribers.stuck_client(cluster, "stuck", name=trial.standbys[0]):
            told.expect_finding(trial, "replication.stranger", trial.primary, trial.standbys[0])
        assert wait_for(lambda: not fate(cluster, "stuck")["active"], HANGS)
        logged = len(cluster.on(trial.primary, "cat", LOG))
        with subscribers.stuck_client(cluster, "stuck"):
            if BY_POSTGRESQL:
                refused = pgmahout(cluster, "switchover", "--yes")
                assert refused.code == REFUSED and "made without failover" in " ".join(refused.said.split())
            trial.fault("switchover", lambda: changed(cluster, "switchover", "--allow-slot-loss"))
        since = cluster.on(trial.primary, "cat", LOG)[logged:]
        assert "checkpoint starting: shutdown" in since.partition("received immediate shutdown")[0]

    played(cluster, stuck, tmp_path)
    subscribers.drop_slot(cluster, "stuck")


@pytest.mark.skipif(not BY_POSTGRESQL, reason="only PostgreSQL's own copying stops at such a slot")
def test_a_slot_that_a_former_primary_has_kept_stops_no_copying(cluster):
    former = cluster.primary()
    subscribers.make_slot(cluster, "again", failover=False)
    changed(cluster, "switchover", "--allow-slot-loss")
    is_healthy(cluster)
    for name in ("again", "later"):
        subscribers.make_slot(cluster, name, failover=True)

    def are_copied():
        cluster.psql(cluster.primary(), "ledger", "select pg_log_standby_snapshot(), pg_replication_slot_advance(slot_name, pg_current_wal_lsn())"
                     " from pg_replication_slots where slot_name in ('again', 'later')")
        return cluster.sql(former, "select count(*) from pg_replication_slots where slot_name in ('again', 'later') and synced") == "2"

    assert wait_for(are_copied, HANGS, 2), cluster.on(former, "tail", LOG)
    for name in ("again", "later"):
        subscribers.drop_slot(cluster, name)


def test_the_cluster_is_as_the_inventory_says(cluster):
    site.second_run_changes_nothing(cluster)
