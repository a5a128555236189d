"""No server is stopped for a start that cannot work, and a start that fails all the same is undone."""

import pytest
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import PGMAHOUT, REFUSED, pgmahout
from harmless import KIND, answers, flat, has_failed_over, meanwhile, postmaster, postmasters, roles, status_forgets, status_says
from steps import is_healthy

pytestmark = pytest.mark.cluster(KIND)


def in_background(cluster, *words):
    return meanwhile(cluster.argv("run", "--", PGMAHOUT, *words, "-i", cluster.inventory))


def test_apply_refuses_more_memory_than_the_hosts_have(cluster):
    roles(cluster)
    before = postmasters(cluster)
    cluster.configure("pgmahout_postgresql_settings: {shared_buffers: 900GB}\n")
    ended = pgmahout(cluster, "apply", "--restart", seconds=600)
    cluster.configure()
    assert ended.code != 0 and "MB of shared memory" in flat(ended), ended.said
    assert postmasters(cluster) == before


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


@pytest.mark.parametrize("of_primary", (False, True))
def test_a_start_that_fails_after_its_trial_gets_the_last_good_files(cluster, of_primary):
    primary, standby, _ = roles(cluster)
    host = primary if of_primary else standby
    cluster.sql(host, "ALTER SYSTEM SET unix_socket_directories = '/run/postgresql, /nowhere'")
    ended = pgmahout(cluster, "restart", host, *(["--in-place"] if of_primary else []), "--yes")
    assert ended.code != 0 and "/nowhere/.s.PGSQL" in flat(ended), ended.said
    assert "nowhere" not in cluster.sql(host, "SHOW unix_socket_directories")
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


def test_apply_stops_when_the_primary_is_lost(cluster):
    primary, *standbys = roles(cluster)
    before = {host: postmaster(cluster, host) for host in standbys}

    def restarted():
        return [host for host in standbys if postmaster(cluster, host) not in ("", before[host])]

    cluster.configure("pgmahout_postgresql_settings: {shared_buffers: 200MB}\n")
    with in_background(cluster, "apply", "--restart") as apply:
        assert wait_for(restarted, 2 * HANGS, 0.1), apply.stdout.read()
        cluster.lab("kill", primary)
        has_failed_over(cluster, primary)
        assert apply.wait(HANGS) != 0
    assert len(restarted()) == 1
    assert "PAUSED" not in pgmahout(cluster, "status").said
    cluster.lab("boot", primary)
    assert wait_for(lambda: answers(cluster, primary, "SELECT 1"), HANGS)
    status_forgets(cluster, "fenced")
    ended = pgmahout(cluster, "apply", "--restart", seconds=900)
    assert ended.code == 0, ended.said
    assert {cluster.sql(host, "SHOW shared_buffers") for host in cluster.names} == {"200MB"}
