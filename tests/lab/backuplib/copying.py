"""A second cluster for staging, beside an original that keeps running."""

import hashlib
import json
import shutil

from backuplib import worst_day
from backuplib.places import between, expect
from backuplib.story import SETTINGS, Story
from failoverlib.cluster import LEDGER_PASSWORD, Cluster, Node, run
from failoverlib.lab import play_site
from failoverlib.operations import REFUSED

NODES = (Node("staging1", "10.0.0.171", 0), Node("staging2", "10.0.0.172", 1))
PASSWORD = "Of-staging-1"


def staging_of(story: Story, name: str = "staging") -> Story:
    """Its inventory is a copy of the original's, with other hosts and passwords."""
    cluster = Cluster(story.cluster.name, story.cluster.inventory.with_name("staging"))
    shutil.copytree(story.cluster.inventory, cluster.inventory, dirs_exist_ok=True, ignore=shutil.ignore_patterns("spare.yml"))
    cluster.vip, cluster.nodes, cluster.names = "10.0.0.170", NODES, tuple(node.name for node in NODES)
    cluster.configure(SETTINGS)
    (cluster.inventory / "group_vars/postgres/zzzzz_staging.yml").write_text(json.dumps({
        "pgmahout_cluster_name": name, "pgmahout_vip": cluster.vip, **story.place.reading()[0],
        **{f"pgmahout_{role}_password": f"{PASSWORD}-{role}" for role in ("postgres", "replication", "pgpool")},
        "pgmahout_users": [{"name": "ledger", "password": PASSWORD}]}), "utf-8")
    return Story(cluster, story.place)


def copy(story: Story, staging: Story, *words: str, code: int = 0, says: str = "") -> None:
    staging.command("copy", "--from", str(story.cluster.inventory), *story.place.reading()[1], "--yes", *words, code=code,
                    says=says)


def second_cluster_is_kept_out(story: Story) -> None:
    """It has the original's name and repository. With a name of its own it is let in."""
    story.place.introduce([node.name for node in NODES])
    twin = staging_of(story, "pgmahout").cluster
    done = run(*twin.argv("run", "--", "ansible-playbook", "-i", twin.inventory, "site.yml"), seconds=1800)
    expect(done.returncode != 0 and "is running elsewhere" in " ".join(done.stdout.split()), done.stdout[-3000:])
    story.fill_wal(1)
    story.await_wal()
    twin.lab("renew", *twin.names)
    twin.lab("pin")
    story.place.introduce(twin.names)
    play_site(staging_of(story).cluster)


def tables_are_not_replaced(story: Story) -> None:
    """As with swapped inventories."""
    staging = staging_of(story)
    with between(lambda: staging.sql("create table precious ()"), lambda: staging.sql("drop table precious")):
        copy(story, staging, code=REFUSED, says="not known to be empty or a copy")


def originals_files(story: Story) -> dict[str, str]:
    return {name: hashlib.sha256(story.place.read(name)).hexdigest() for name in story.place.names()
            if name.startswith("pgmahout/")}


def copy_harms_nothing(story: Story) -> None:
    """The original's own services rest meanwhile, so that every change in its repository would be the copy's."""
    staging, cluster = staging_of(story), story.cluster
    worst_day.subscribe(story)
    (moment, chapters), _ = story.tell(), story.tell()
    story.sql("alter subscription news disable")
    cluster.psql(cluster.primary(), "publisher", "insert into news values (1)")
    story.fill_wal(1)
    story.await_wal()

    def services(verb: str):
        return lambda: cluster.everywhere(
            lambda host: cluster.on(host, "systemctl", verb, "pgmahout-archive", "pgmahout-backup.timer"))

    with between(services("stop"), services("start")):
        before = originals_files(story)
        copy(story, staging, "--to-time", moment)
        staging.expect_everywhere(chapters)
        staging.tell()
        staging.fill_wal(1)
        staging.await_wal()
        staging.command("backup")
        expect(before and originals_files(story) == before, "the original's repository has changed")
    expect(staging.sql("select subenabled from pg_subscription") == "f", "the subscription is on")
    staging.sql("drop subscription news")
    worst_day.expect_news(story, 1)
    worst_day.unsubscribe(story)
    worst_day.is_called_a_restore(staging, f"{moment} of pgmahout")
    expect(staging.lets_in("ledger", PASSWORD) and not staging.lets_in("ledger", LEDGER_PASSWORD), "ledger's password")
    expect(staging.sql("select rolpassword is null from pg_authid where rolname = 'subscriber'") == "t", "a password came along")


def copy_is_refreshed(story: Story) -> None:
    staging = staging_of(story)
    _, chapters = story.tell()
    story.fill_wal(1)
    story.await_wal()
    copy(story, staging)
    staging.expect_everywhere(chapters)
    staging.command("backup")
    staging.command("backup", "prove")
    staging.command("verify")


def several_clusters_need_a_choice(story: Story) -> None:
    """The repository of the copy has its empty beginning, and both copies."""
    staging = staging_of(story)
    earlier = staging.command("backup", "clusters", says="staging1 (10.0.0.171)").said
    expect(earlier.count("last write") >= 2, earlier)
    copy(story, staging)
    staging.await_health()
    staging.command("restore", "--latest", "--of", "last", "--yes", code=REFUSED, says="2 clusters with data")
    first = next(line for line, about in zip(earlier.splitlines(), earlier.splitlines()[1:])
                 if line.isdigit() and "never had" not in about)
    if not staging.listed()["backups"]:
        staging.command("restore", "--latest", "--of", first, "--yes", code=REFUSED, says="could not be undone")


STEPS = (second_cluster_is_kept_out, tables_are_not_replaced, copy_harms_nothing, copy_is_refreshed,
         several_clusters_need_a_choice)
