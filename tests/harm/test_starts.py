"""No server is stopped for a start that cannot work, and a start that fails all the same is undone."""

import pytest
from failoverlib import kinds
from failoverlib.cluster import HANGS
from failoverlib.operations import PGMAHOUT, REFUSED, pgmahout
from harmless import flat, has_failed_over, meanwhile, postmaster, postmasters, roles, status_forgets, status_says
from steps import is_healthy

pytestmark = pytest.mark.cluster(kinds.INITIAL)


def in_background(cluster, *words):
    return meanwhile(cluster.argv("run", "--", PGMAHOUT, *words, "-i", cluster.inventory))


def test_status_and_the_plans_know_what_alter_system_has_written(cluster):
    primary, standby, _ = roles(cluster)
    before = postmasters(cluster)
    for host in (primary, standby):
        cluster.sql(host, "ALTER SYSTEM SET shared_buffers = '900GB'")
    status_says(cluster, f"{', '.join(sorted((primary, standby)))}: its server would not start again")
    for words in (("restart", standby), ("restart", "--in-place"), ("switchover", "--to", standby), ("reboot",)):
        ended = pgmahout(cluster, *words, "--yes")
        assert ended.code == REFUSED and "MB of shared memory" in flat(ended), ended.said
    assert postmasters(cluster) == before
    cluster.sql(primary, "ALTER SYSTEM RESET shared_buffers")
    cluster.on(standby, "kill", "-9", postmaster(cluster, standby))
    status_says(cluster, "The last good configuration is back")
    status_forgets(cluster, "would not start again")
    is_healthy(cluster)


def test_no_restart_without_a_trial(cluster):
    _, standby, _ = roles(cluster)
    before = postmaster(cluster, standby)
    cluster.on(standby, "chmod", "o-w", "/tmp")
    ended = pgmahout(cluster, "restart", standby, "--yes")
    cluster.on(standby, "chmod", "o+w", "/tmp")
    assert ended.code != 0 and "its next start could not be tried" in flat(ended), ended.said
    assert postmaster(cluster, standby) == before


def test_a_start_that_fails_after_its_trial_gets_the_last_good_files(cluster):
    primary, *_ = roles(cluster)
    cluster.sql(primary, "ALTER SYSTEM SET unix_socket_directories = '/run/postgresql, /nowhere'")
    ended = pgmahout(cluster, "restart", primary, "--in-place", "--yes")
    assert ended.code != 0 and "/nowhere/.s.PGSQL" in flat(ended), ended.said
    assert "nowhere" not in cluster.sql(primary, "SHOW unix_socket_directories")
    is_healthy(cluster)
    assert cluster.primary() == primary


def test_the_pause_of_a_restart_ends_with_the_primarys_host(cluster):
    primary, *standbys = roles(cluster)
    with in_background(cluster, "restart", primary, "--in-place", "--yes") as restart:
        cluster.on(standbys[1], "sh", "-c", "until test -e /var/lib/pgmahout/paused.json; do sleep 0.01; done", seconds=90)
        cluster.lab("kill", primary)
        has_failed_over(cluster, primary)
        assert restart.wait(HANGS) != 0
    cluster.lab("boot", primary)
    is_healthy(cluster)
