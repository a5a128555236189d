"""Two sites with 50 ms between them: following, changes of site, a forced promotion, backups. Each test builds on the one before."""

import re
import statistics
import time

import pytest
from backuplib.places import Place
from failoverlib import lab, site, stacks, watch
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, run, wait_for
from failoverlib.operations import REFUSED, SILENCE, invalid, once_allowed, pgmahout
from steps import ask, changed, is_healthy, keep_authority
from two_sites import NORTH, SIX_HOSTS, SOUTH, Site, follows, kill_switchover, ledger, link, switchover_words

pytestmark = pytest.mark.cluster(SIX_HOSTS)
north, south = Site(NORTH), Site(SOUTH)
FILE_OF_THE_TABLE = "SELECT current_setting('data_directory') || '/' || pg_relation_filepath('untouched')"


def roles():
    """The leading site, and the following one."""
    return (north, south) if north.primaries() else (south, north)


def switch(leader, follower):
    """A busy machine may be refused because a node is slow to answer."""
    for _ in range(4):
        done = run(*switchover_words(leader, follower))
        if done.returncode != REFUSED or not any(words in done.stdout for words in SILENCE):
            break
    assert done.returncode == 0, done.stdout
    return done.stdout


def births(cluster):
    """Of a table's file on each node. A copy makes all files anew."""
    return cluster.everywhere(lambda host: cluster.on(host, "stat", "-c", "%i %w", cluster.psql(host, "ledger", FILE_OF_THE_TABLE)))


def test_a_second_inventory_follows_the_first(cluster):
    Place(cluster).make()
    north.describe(settings="pgmahout_backup_target: /srv/shared/backups/north\n")
    for name in ("north", "south"):
        north.on("north1", "install", "-d", "-m", "1777", f"/srv/shared/backups/{name}")
    south.describe("--follows", north.inventory, settings="pgmahout_backup_target: /srv/shared/backups/south\n")
    lab.play_site(north)
    watch.make_tables(cluster)
    north.psql(north.primary(), "ledger", "CREATE TABLE untouched AS SELECT generate_series(1, 10000); GRANT SELECT ON untouched TO ledger")
    north.psql(north.primary(), "ledger", "VACUUM FREEZE untouched")
    link(cluster)
    assert "WARNING" not in lab.play_site(south)
    follows(south, north)


def test_it_serves_reads_and_costs_the_source_nothing(cluster):
    reads = run(*cluster.argv("run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", "psql", "-XAtq", "-h", south.vip, "-p", "5001",
                              "-U", "ledger", "-c", "SELECT count(*) FROM untouched"))
    assert reads.stdout.strip() == "10000"
    primary = north.primary()
    assert north.sql(primary, "SELECT DISTINCT sync_state, backend_xmin FROM pg_stat_replication"
                              " WHERE client_addr << '10.0.1.0/24'") == "async|"
    assert north.sql(primary, "SELECT count(*) FROM pg_replication_slots") == "2"
    for each, role in ((north, "leads"), (south, "follows")):
        assert wait_for(lambda each=each: each.status().get("site", {}).get("streaming"), HANGS)
        ended = pgmahout(each, "status", "--json")
        assert not invalid(ended, "status.json") and ended.document()["site"]["role"] == role
        print(pgmahout(each, "status").said)
    assert wait_for(lambda: pgmahout(south, "status").code == 0, HANGS), pgmahout(south, "status").said
    assert once_allowed(south, "site", "promote", "--allow-data-loss", "--yes").code == REFUSED
    assert once_allowed(south, "failover", "--yes").code == REFUSED


def test_a_site_that_lacks_a_locale_does_not_take_over(cluster):
    north.everywhere(lambda host: north.on(host, "localedef", "--no-archive", "-i", "de_DE", "-f", "UTF-8", "de_DE.UTF-8"),
                     north.servers)
    north.sql(north.primary(), "CREATE DATABASE de TEMPLATE template0 LOCALE_PROVIDER libc LOCALE 'de_DE.UTF-8'")
    lacking = "the locale de_DE.UTF-8 of the database de"
    assert wait_for(lambda: lacking in " ".join(pgmahout(south, "status").said.split()), HANGS, 2)
    refused = run(*switchover_words(north, south))
    assert refused.returncode == REFUSED and lacking in " ".join(refused.stdout.split()), refused.stdout
    link(cluster, loss="100")
    assert wait_for(lambda: lacking in " ".join(pgmahout(south, "site", "promote", "--allow-data-loss", "--dry-run").said.split()), HANGS, 2)
    link(cluster)
    north.sql(north.primary(), "DROP DATABASE de WITH (FORCE)")
    assert wait_for(lambda: pgmahout(south, "status").code == 0, HANGS, 2)


def test_a_second_run_changes_nothing_at_the_follower(cluster):
    site.second_run_changes_nothing(south)
    follows(south, north)


def test_it_follows_through_a_broken_link_and_the_loss_of_its_own_node(cluster, tmp_path):
    with ledger(cluster, tmp_path) as client:
        link(cluster, loss="100")
        for each in (north, south):
            assert wait_for(lambda each=each: (each.status()["site"]["behind_ms"] or 0) > 5000, HANGS)
        assert north.status()["site"]["behind_bytes"] > 0
        client.flows()
        cluster.lab("kill", "south1")
        link(cluster)
        assert wait_for(lambda: south.followers()[1:] == [north.node(north.primary()).address] * 2, HANGS)
        cluster.lab("boot", "south1")
        client.probe("south1")
        follows(south, north)


def test_it_follows_through_a_failover_while_it_is_ahead(cluster, tmp_path):
    """The follower has WAL that the next primary never got."""
    old = north.primary()
    with ledger(cluster, tmp_path) as client:
        cluster.lab("partition", old, "--from", *north.others(old))
        north.psql(old, "ledger", "SET synchronous_commit = local; CREATE TABLE ahead ()")
        assert wait_for(lambda: south.psql("south1", "ledger", "SELECT to_regclass('ahead')") == "ahead", HANGS)
        cluster.lab("kill", old)
        client.flows()
        cluster.lab("heal")
        cluster.lab("boot", old)
        client.probe(old)
        follows(south, north)
    assert cluster.everywhere(lambda host: cluster.psql(host, "ledger", "SELECT to_regclass('ahead')")) == [""] * 6


def test_a_follower_stays_whole_while_the_others_rewind(cluster):
    old = north.primary()
    cluster.lab("partition", old, "--from", *north.others(old))
    north.psql(old, "ledger", "SET synchronous_commit = local; CREATE TABLE further ()")
    assert wait_for(lambda: all(south.psql(host, "ledger", "SELECT to_regclass('further')") for host in south.servers), HANGS, 0.1)
    cluster.lab("kill", old)
    seen = set()

    def have_rewound():
        rewinding = cluster.everywhere(lambda host: cluster.try_on(host, "ls", "/var/lib/pgmahout/follower_fence.json"), south.servers)
        assert not all(rewinding)
        seen.update(host for host, found in zip(south.servers, rewinding) if found)
        return len(seen) == len(south.servers)
    assert wait_for(have_rewound, HANGS, 0.05)
    cluster.lab("heal")
    cluster.lab("boot", old)
    follows(south, north)


def test_ten_changes_of_site(cluster, tmp_path):
    before, gaps = births(cluster), []
    with ledger(cluster, tmp_path) as client:
        for _ in range(10):
            leader, follower = roles()
            began = time.monotonic()
            said = switch(leader, follower)
            assert "has all WAL" in said and "nothing was lost" in said, said
            gaps.append(client.gap_since(began))
            print(f"      to {follower.title}: clients waited {gaps[-1]:.1f} s; the command took {time.monotonic() - began:.0f} s", flush=True)
            follows(leader, follower)
    print(f"      median {statistics.median(gaps):.1f} s")
    assert births(cluster) == before
    assert "leads already" in switch(*reversed(roles()))


@pytest.mark.parametrize("step, seconds, goes_back", (
    ("pausing automatic failover", 0.3, False), ("stopping the leading site", 0.3, True), ("promoting", 0.4, False),
    ("waiting for all other nodes", 0, False)))
def test_a_killed_change_is_repeated_or_turned_back(cluster, tmp_path, step, seconds, goes_back):
    leader, follower = roles()
    with ledger(cluster, tmp_path):
        kill_switchover(leader, follower, step, seconds)
        if goes_back:
            leader, follower = follower, leader
        switch(leader, follower)
        follows(leader, follower)


def test_a_forced_promotion_during_a_partition(cluster):
    leader, follower = roles()
    link(cluster, loss="100")
    for number in range(3):
        leader.psql(leader.primary(), "ledger", f"INSERT INTO ledger (run, id) VALUES ('cut off', {number})")
    # As a copy leaves them whose primary is lost.
    for host in follower.servers:
        cluster.on(host, "runuser", "-u", "postgres", "--", "sh", "-c", "echo {} >/var/lib/pgmahout/follower_fence.json")
    refused = once_allowed(follower, "site", "promote", "--yes")
    assert refused.code == REFUSED and "--allow-data-loss" in refused.said, refused.said
    said = " ".join(changed(follower, "site", "promote", "--allow-data-loss").said.split())
    assert "two writers" in said and "what was lost is unknown" in said, said
    is_healthy(follower)
    # The old primary must stop although it can store no record.
    old = leader.primary()
    cluster.on(old, "chmod", "u-w", "/var/lib/pgmahout")
    link(cluster)
    assert wait_for(lambda: not leader.primaries(), HANGS)
    cluster.on(old, "chmod", "u+w", "/var/lib/pgmahout")
    assert wait_for(lambda: leader.status().get("site", {}).get("role") == "held down" and not leader.primaries(), HANGS)
    cluster.lab("kill", *leader.names)
    cluster.lab("boot", *leader.names)
    assert not wait_for(leader.primaries, 15)
    assert "held down" in once_allowed(leader, "site", "promote", "--yes").said
    said = " ".join(changed(leader, "site", "follow").said.split())
    losses = re.findall(r"(\w+) had (\d+) commits in \d+ bytes of WAL that the other site lacks, saved in ([^\s;]+)", said)
    assert losses, said
    for host, commits, place in losses:
        assert int(commits) >= 3 and cluster.on(host, "ls", place)
    follows(leader, follower)
    assert set(cluster.everywhere(lambda host: cluster.psql(host, "ledger", "SELECT count(*) FROM ledger WHERE run = 'cut off'"),
                                  north.servers + south.servers)) == {"0"}


def test_an_old_site_that_is_refused_stays_down(cluster):
    leader, follower = roles()
    cluster.lab("kill", *leader.names)
    changed(follower, "site", "promote", "--allow-data-loss")
    is_healthy(follower)
    rule = f"host all all {leader.vip.rpartition('.')[0]}.0/24 reject"
    for host in follower.servers:
        cluster.on(host, "sed", "-i", f"1i {rule}", follower.sql(host, "SHOW hba_file"))
        follower.sql(host, "SELECT pg_reload_conf()")
    cluster.lab("boot", *leader.names)
    assert not wait_for(leader.primaries, 40)
    assert "may accept writes" in " ".join(pgmahout(leader, "status").said.split())
    for host in follower.servers:
        cluster.on(host, "sed", "-i", "1d", follower.sql(host, "SHOW hba_file"))
        follower.sql(host, "SELECT pg_reload_conf()")
    assert wait_for(lambda: leader.status().get("site", {}).get("role") == "held down", HANGS)
    changed(leader, "site", "follow")
    follows(leader, follower)


def test_a_rebuilt_first_site_takes_no_write_and_follows(cluster):
    if north.primaries():
        switch(north, south)
        follows(north, south)
    stacks.playbook(north, "playbooks/uninstall.yml", "-e", "destroy=north")
    lab.play_site(north, "--skip-tags", "follow")
    keep_authority(north)
    words = f"user=ledger dbname=ledger port=5000 host={north.vip}"
    assert "read-only transaction" in ask(north, words, "CREATE TABLE lost ()")
    assert ask(north, f"{words},{south.vip} target_session_attrs=read-write", "SELECT count(*) FROM untouched") == "10000"
    lab.play_site(north, "--tags", "follow")
    follows(north, south)


def test_a_drill_goes_there_and_back(cluster):
    leader, follower = roles()
    ended = pgmahout(leader, "drill", "site", "--other-site", follower.inventory, "--yes-break", leader.title, seconds=600)
    assert ended.code == 0 and re.search(r" 0 of \d+ acknowledged writes were lost", " ".join(ended.said.split())), ended.said
    follows(follower, leader)


def test_each_site_restores_from_its_own_repository(cluster, tmp_path):
    for _ in range(2):
        leader, follower = roles()
        leader.psql(leader.primary(), "ledger", f"CREATE TABLE of_{leader.title} AS SELECT 'written at {leader.title}'::text AS row")
        assert wait_for(lambda leader=leader: pgmahout(leader, "backup").code == 0, HANGS), pgmahout(leader, "backup").said
        place = f"/srv/shared/backups/{follower.title}"
        cluster.on("north1", "chmod", "0", place)
        ended = pgmahout(leader, "restore", "--database", "ledger", "--table", f"of_{leader.title}", "--latest", "--out", "-", "--yes")
        cluster.on("north1", "chmod", "1777", place)
        assert ended.code == 0 and f"written at {leader.title}" in ended.said, ended.said
        switch(leader, follower)
        follows(leader, follower)
