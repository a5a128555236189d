"""A subscriber copies the ledger through changes of primary. The setting is turned on in a cluster that runs."""
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import subscribers
from failoverlib import kinds, lab, scenarios, told
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.operations import pgmahout
from steps import changed, is_healthy, played

SETTINGS = "pgmahout_logical_slots: true\n"
ROWS = "select count(*), md5(string_agg(run || id, ',' order by run collate \"C\", id)) from ledger"
pytestmark = pytest.mark.cluster(kinds.INITIAL)


@pytest.fixture(scope="module")
def cluster(cluster):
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
        assert copy.sql("hasty", count) == "100"
        assert told.last_change(trial)["lost_slots"] == ["hasty"]
        told.expect_finding(trial, "logical.lost", cluster.primary(), "hasty")

    played(cluster, unshared, tmp_path)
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
