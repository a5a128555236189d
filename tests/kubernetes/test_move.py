"""A cluster in use moves to a stand-in for CloudNativePG, under the ledger. The tests are one story."""

import re
import subprocess
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

import pytest
from api_server import applied, running_api
from failoverlib import kinds, site, watch
from failoverlib.cluster import HANGS, STACK, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import PGMAHOUT, REFUSED, invalid, pgmahout
from ledgerlib import audit, receipts
from manifests import objects_in, specs
from pods import FIRST_PORT, Pods
from steps import changed, is_healthy, played

INCOMPLETE = 6
CONTROLLER = "10.0.0.1"
PREPARED = f"pgmahout_kubernetes_networks: {CONTROLLER}/32\npgmahout_kubernetes_memory_mb: 512\n"
pytestmark = pytest.mark.cluster(kinds.INITIAL)


@pytest.fixture(scope="module")
def cluster(cluster):
    cluster.configure(PREPARED)
    return cluster


@pytest.fixture(scope="module")
def pods(cluster):
    made = Pods(Path(tempfile.mkdtemp(prefix="pgmahout-pods-")), cluster.argv("run", "--"))
    yield made
    made.delete()


def rendered(cluster, pods):
    return pgmahout(cluster, "render", "--target", "cnpg", "--replica", "--secrets", "--out", str(pods.manifests))


def step_in(ended):
    return re.findall(r"sh (promote\.sh) (\w+/\w+)", ended.said)


def test_site_prepares_the_source(cluster, pods):
    is_healthy(cluster)
    ended = rendered(cluster, pods)
    assert ended.code == REFUSED and "run site.yml" in ended.said, ended.said
    play_site(cluster, "--tags=firewall,tools,postgresql,standbys,guard")
    limit = cluster.sql(cluster.primary(), "SHOW max_slot_wal_keep_size")
    assert wait_for(lambda: {cluster.sql(host, "SHOW wal_keep_size") for host in cluster.servers} == {limit}, HANGS)
    # A former standby has more in its postgresql.auto.conf.
    changed(cluster, "switchover")


@pytest.mark.parametrize("harm, remedy, message", (
    ("ALTER SYSTEM SET log_directory = 'elsewhere'", "ALTER SYSTEM RESET log_directory", "ALTER SYSTEM has set log_directory"),
    ("CREATE TABLESPACE far LOCATION '/var/lib/postgresql/far'", "DROP TABLESPACE far", "the tablespace far")))
def test_a_source_that_cannot_be_copied_is_refused(cluster, pods, harm, remedy, message):
    cluster.everywhere(lambda host: cluster.on(host, "install", "-d", "-o", "postgres", "/var/lib/postgresql/far"))
    cluster.sql(cluster.primary(), harm)
    ended = rendered(cluster, pods)
    cluster.sql(cluster.primary(), remedy)
    assert ended.code == REFUSED and message in ended.said, ended.said


def test_a_replica_follows_and_the_cluster_stays_healthy(cluster, pods):
    ended = rendered(cluster, pods)
    assert ended.code == 0, ended.said
    (spec,) = specs(objects_in(pods.manifests), "Cluster")
    assert re.search(r":15\.\d+-standard-(bookworm|trixie)$", spec["imageName"])
    ended = pgmahout(cluster, "move", "--yes")
    assert ended.code == REFUSED and "none does" in ended.said, ended.said
    pods.apply()
    if STACK == "pgpool":
        assert all(cluster.others(cluster.primary())[0] in pods.sql(pod, "SHOW synchronous_standby_names") for pod in pods.names)
    assert wait_for(lambda: pgmahout(cluster, "move", "--dry-run").code == 0, HANGS)
    site.verified(cluster)


def test_an_api_server_accepts_the_replica(pods):
    with running_api() as kubectl:
        done = applied(kubectl, pods.manifests)
        assert done.returncode == 0, done.stdout
        patch = re.search(r"--patch '(.*)'", (pods.manifests / "promote.sh").read_text())[1]
        resource = "clusters.postgresql.cnpg.io/pgmahout"
        assert kubectl("patch", resource, "--type", "merge", "--patch", patch).returncode == 0
        assert kubectl("get", resource, "--output", "jsonpath={.spec.replica.enabled}").stdout == "false"


def test_a_move_is_undone_and_its_step_then_promotes_nothing(cluster, pods, tmp_path):
    steps = []

    def there_and_back(trial):
        trial.fault("move", lambda: steps.extend(step_in(changed(cluster, "move"))))
        assert not [host for host in cluster.names if cluster.try_on(host, "pgrep", "-x", "postgres")]
        assert step_in(changed(cluster, "move")) == steps
        trial.note("undo")
        assert not invalid(changed(cluster, "move", "--undo", "--json"), "change.json")
    played(cluster, there_and_back, tmp_path)
    assert "no move has begun" in changed(cluster, "move", "--undo").said
    assert "not a position" in pods.run_script("promote.sh", "--help").stdout
    done = pods.run_script(*steps[0])
    assert done.returncode == 1 and "the nodes have written since" in done.stdout, done.stdout
    site.verified(cluster)


def move_while_the_replica_crashes(cluster, pods):
    words = cluster.argv("run", "--", PGMAHOUT, "move", "--yes", "-i", cluster.inventory)
    with subprocess.Popen(words, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as moving:
        assert any("pausing" in line for line in moving.stdout)
        pods.control(pods.names[0], "stop", "-m", "immediate")
        said = moving.stdout.read()
    assert moving.returncode == INCOMPLETE and "no replica has acknowledged" in said and "promote.sh" not in said, said


def test_the_replica_takes_over_with_every_row(cluster, pods, tmp_path):
    is_healthy(cluster)
    old, new, first = f"old-{time.time():.0f}", f"new-{time.time():.0f}", pods.names[0]
    with ExitStack() as running:
        running.enter_context(watch.writer(cluster, tmp_path / old, old, *cluster.routes["haproxy"]))
        primary = cluster.primary()
        move_while_the_replica_crashes(cluster, pods)
        cluster.lab("kill", primary)
        cluster.lab("boot", primary)
        pods.start(first)
        assert wait_for(lambda: pgmahout(cluster, "move", "--dry-run").code == 0, HANGS)
        (step,) = step_in(changed(cluster, "move"))
        promoted = time.monotonic()
        (pods.home / "earlier-archive").touch()
        assert "cannot archive its WAL" in pods.run_script(*step).stdout and pods.spec["replica"]["enabled"]
        (pods.home / "earlier-archive").unlink()
        for _ in range(2):
            done = pods.run_script(*step)
            assert done.returncode == 0, done.stdout
            assert {pods.sql(pod, "SHOW archive_mode") for pod in pods.names} == {"on"}
        running.enter_context(watch.writer(cluster, tmp_path / new, new, CONTROLLER, FIRST_PORT))
        ended = pgmahout(cluster, "move", "--undo", "--yes")
        assert ended.code == INCOMPLETE and "promoted" in ended.said, ended.said
        assert not [host for host in cluster.names if cluster.try_on(host, "pgrep", "-x", "postgres")]
    told = {name: receipts.read(tmp_path / name) for name in (old, new)}
    assert max(told[old].acknowledged.values()) < promoted
    assert told[new].first_after(told[new].ended - 10)
    for name, each in told.items():
        rows = {int(line) for line in pods.sql(first, audit.STATEMENT.format(run=name), "ledger").split()}
        print(f"      {name}: {len(each.acknowledged)} acknowledged, {len(rows)} rows")
        assert set(each.acknowledged) <= rows


def test_nothing_of_ours_is_left_in_the_way(pods):
    first = pods.names[0]
    assert pods.sql(first, "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'") == "2"
    assert pods.sql(first, "SELECT string_agg(rolname, ' ' ORDER BY rolname) FROM pg_authid WHERE rolpassword <> '' AND rolcanlogin") == (
        "ledger postgres streaming_replica")
    for database in ("postgres", "template1", "ledger"):
        assert pods.sql(first, "SELECT count(*) FROM pg_proc WHERE proname ~ '^(pgpool_|pgmahout_)'", database) == "0"
    assert specs(objects_in(pods.manifests), "Cluster")[0]["replica"]["enabled"] is False


def test_on_the_users_word_the_nodes_serve_again(cluster, pods):
    for pod in pods.names:
        pods.control(pod, "stop", "-m", "immediate")
    changed(cluster, "move", "--undo", "--replica-is-gone")
    is_healthy(cluster)
