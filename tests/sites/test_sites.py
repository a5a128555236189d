"""A cluster takes over from a plain Patroni. Its former hosts then become a second site, 50 ms away, which follows and leads."""

import re
import time

import foreign
from failoverlib import lab, watch
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, run, wait_for
from failoverlib.operations import REFUSED, SILENCE, invalid, once_allowed, pgmahout
from harness import stories
from steps import changed, is_healthy
from two_sites import NORTH, SIX_HOSTS, SOUTH, Site, follows, kill_switchover, ledger, link, switchover_words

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


def a_second_inventory_follows_the_first(cluster, tmp_path):
    cluster.lab("renew", *south.names)
    cluster.lab("pin")
    (north.inventory / "group_vars/postgres/other_site.yml").unlink()
    south.describe("--follows", north.inventory)
    lab.play_site(north, "-e", "pgmahout_restart_primary=true")
    is_healthy(north)
    watch.refresh(cluster)
    north.psql(north.primary(), "ledger", "CREATE TABLE untouched AS SELECT generate_series(1, 10000); GRANT SELECT ON untouched TO ledger")
    north.psql(north.primary(), "ledger", "VACUUM FREEZE untouched")
    assert "WARNING" not in lab.play_site(south)
    follows(south, north)


def it_serves_reads_and_costs_the_source_nothing(cluster, tmp_path):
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


def a_site_that_lacks_a_locale_does_not_take_over(cluster, tmp_path):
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


def it_follows_through_a_failover_while_it_is_ahead(cluster, tmp_path):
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


def the_sites_change_places_and_back(cluster, tmp_path):
    before, gaps = births(cluster), []
    with ledger(cluster, tmp_path) as client:
        for _ in range(2):
            leader, follower = roles()
            began = time.monotonic()
            said = switch(leader, follower)
            assert "has all WAL" in said and "nothing was lost" in said, said
            gaps.append(client.gap_since(began))
            print(f"      to {follower.title}: clients waited {gaps[-1]:.1f} s; the command took {time.monotonic() - began:.0f} s", flush=True)
            follows(leader, follower)
    assert births(cluster) == before
    assert "leads already" in switch(*reversed(roles()))


def a_killed_change_is_repeated(cluster, tmp_path):
    leader, follower = roles()
    with ledger(cluster, tmp_path):
        kill_switchover(leader, follower, "promoting", 0.4)
        switch(leader, follower)
        follows(leader, follower)


def a_forced_promotion_during_a_partition(cluster, tmp_path):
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


@stories(sites=(SIX_HOSTS, (
    *foreign.STEPS, a_second_inventory_follows_the_first, it_serves_reads_and_costs_the_source_nothing,
    a_site_that_lacks_a_locale_does_not_take_over, it_follows_through_a_failover_while_it_is_ahead,
    the_sites_change_places_and_back, a_killed_change_is_repeated, a_forced_promotion_during_a_partition)))
def test_sites(cluster, step, tmp_path):
    step(cluster, tmp_path)
