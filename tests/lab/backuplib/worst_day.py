"""Restores of a cluster that is broken, or not as it was built. Each word that a restore prints must hold."""

import json
import time

from backuplib.places import between, expect
from backuplib.story import Story
from failoverlib.cluster import AS_POSTGRES, wait_for
from failoverlib.operations import REFUSED, invalid, pgmahout
from lablib.systems import SYSTEM


def crash_for_good(story: Story) -> None:
    """No server starts again, and nothing is archived."""
    primary = story.cluster.primary()
    for host in (*story.cluster.others(primary), primary):
        story.cluster.on(host, "sh", "-ec", f"""cd {story.home}/data
            echo shared_preload_libraries=gone >>postgresql.auto.conf; kill -QUIT $(head -1 postmaster.pid)""")
    story.await_words("status", "no node that answers is primary")


def resume(story: Story, chapters: list[int]) -> None:
    story.command("resume", "--yes")
    story.expect_everywhere(chapters)


def last_commits_survive_a_crash_of_all(story: Story) -> None:
    """They are on three disks and not in the repository, which was down. So is a whole file before them."""
    story.command("pause", "--yes")
    with story.place.outages()["refusing"]:
        story.tell()
        story.fill_wal(1)
        _, chapters = story.tell()
        crash_for_good(story)
        story.command("restore", "--latest", "--yes", code=REFUSED)
    story.command("restore", "--latest", "--yes", says="keep the newest WAL")
    resume(story, chapters)
    is_called_a_restore(story, "the last moment that the backups have (last commit 20")


def is_called_a_restore(story: Story, moment: str) -> None:
    status, history = pgmahout(story.cluster, "status", "--json"), pgmahout(story.cluster, "history", "--json")
    expect(not invalid(status, "status.json") and not invalid(history, "history.json"), f"{status.said}{history.said}")
    expect(moment in (status.document()["last_change"]["restored_to"] or ""), status.said)
    present = next(row for row in history.document()["timelines"] if row["present"])
    expect(present["origin"] == "restore" and moment in present["why"], json.dumps(present))
    story.await_words("status", f"a restore to {moment}")


def subscribe(story: Story) -> None:
    """The cluster subscribes to a database of its own, by the virtual IP."""
    cluster, primary = story.cluster, story.cluster.primary()
    story.sql("create database publisher")
    cluster.psql(primary, "publisher", "create table news (n int primary key); create publication news for table news")
    cluster.psql(primary, "publisher", "select pg_create_logical_replication_slot('news', 'pgoutput')")
    story.sql("create table news (n int primary key); create role subscriber superuser login password 'Of-production-1'")
    story.sql(f"create subscription news connection '{publisher(story)}' publication news "
              "with (create_slot = false, copy_data = false)")


def publisher(story: Story) -> str:
    return f"host={story.cluster.node(story.cluster.primary()).address} dbname=publisher user=subscriber password=Of-production-1"


def expect_news(story: Story, number: int) -> None:
    story.sql("alter subscription news enable")
    expect(wait_for(lambda: story.sql(f"select count(*) from news where n = {number}") == "1", 60, 1), "the row never came")


def unsubscribe(story: Story) -> None:
    story.sql("drop subscription news")
    story.sql("drop database publisher with (force)")
    story.sql("drop table news; drop role subscriber")


def private_server_is_sealed(story: Story) -> None:
    """The data have a subscription, a connection by dblink, and settings that would open the server."""
    cluster, directory = story.cluster, f"{story.home}/aside"
    host = cluster.others(cluster.primary())[-1]
    subscribe(story)
    story.sql("create extension dblink")
    opening = {"listen_addresses": "*", "max_worker_processes": "9", "recovery_end_command": "touch /tmp/ran"}

    def alter(statement: str):
        return lambda: cluster.everywhere(lambda each: [cluster.sql(each, statement.format(*pair)) for pair in opening.items()])

    with between(alter("alter system set {} = '{}'"), alter("alter system reset {}")):
        story.command("backup")
    story.command("backup", "mark", "subscribed")
    story.sql("alter subscription news disable")
    cluster.psql(cluster.primary(), "publisher", "insert into news values (1)")
    story.command("restore", "--aside", directory, "--on", host, "--to-name", "subscribed")

    def ask(statement: str) -> str:
        return cluster.on(host, *AS_POSTGRES, "sh", "-c", 'psql -XAtq -h "$0" -c "$1" 2>&1; :', directory, statement)

    time.sleep(10)  # a worker would have started twice
    said = [ask("select count(*) from news"), ask("show listen_addresses"), cluster.try_on(host, "ls", "/tmp/ran")]
    calls = [ask(f"select dblink_connect('{way}')") for way in (publisher(story), "host=/var/run/postgresql")]
    cluster.on(host, *AS_POSTGRES, f"/usr/lib/postgresql/{SYSTEM.postgresql}/bin/pg_ctl", "-D", directory, "stop")
    cluster.on(host, "rm", "-r", directory)
    expect(said == ["0", "", ""] and all("could not establish connection" in each for each in calls), f"{said} {calls}")
    expect_news(story, 1)
    unsubscribe(story)
    story.command("backup")
