"""Restores of a cluster that is broken, or not as it was built. Each word that a restore prints must hold."""

import json
import re
import time

from backuplib.keeping import let_timers_fire, timers_rest
from backuplib.places import between, expect
from backuplib.story import Story
from failoverlib.cluster import AS_POSTGRES, HANGS, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import REFUSED, invalid, pgmahout
from lablib.systems import SYSTEM

FAILED = 5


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


def crashed_cluster_goes_back_and_forth(story: Story) -> None:
    """What the plan says stays in the backups comes back. The standbys' WAL ends with a file."""
    (moment, few), (_, all_) = story.tell(), story.tell()
    story.command("pause", "--yes")
    story.fill_wal(1)
    crash_for_good(story)
    story.command("restore", "--to-time", moment, "--yes", says="it stays in the backups")
    resume(story, few)
    story.command("restore", "--undo", "--yes", says="undo the restore of 20")
    story.expect_everywhere(all_)


def killed_primary_gives_its_last_commits(story: Story) -> None:
    """It does not stop when it is told to, so it is killed."""
    cluster = story.cluster
    moment, few = story.tell()
    primary = cluster.primary()
    with story.begun("restore", "--yes", "--to-time", moment, until="copying the data back") as command:
        cluster.on(primary, "sh", "-c", "kill -STOP $(pgrep -f '^postgres.*: walwriter')")
        _, all_ = story.tell()
    expect(command.returncode == 0, f"the restore ended with {command.returncode}")
    story.expect_everywhere(few)
    story.command("restore", "--undo", "--yes")
    story.expect_everywhere(all_)


def second_copy_of_a_file_stops_no_queue(story: Story) -> None:
    """A standby that loses its primary during a switch of files has old bytes after the last record."""
    story.fill_wal(1)
    name = story.sql("select pg_logical_emit_message(false, '', ''); select pg_walfile_name(pg_switch_wal())").split()[-1]
    story.await_wal()

    def queue_a_copy(spoiled_at: int) -> None:
        story.cluster.on(story.cluster.primary(), *AS_POSTGRES, "sh", "-ec", f"""cd {story.home}/archive; cp {name} copy
            echo old bytes | dd of=copy bs=1 seek={spoiled_at} conv=notrunc; mv copy waiting/{name}""")

    queue_a_copy(spoiled_at=48)
    story.await_words("status", "different checksum")
    queue_a_copy(spoiled_at=15 << 20)
    story.await_wal()


def is_called_a_restore(story: Story, moment: str) -> None:
    status, history = pgmahout(story.cluster, "status", "--json"), pgmahout(story.cluster, "history", "--json")
    expect(not invalid(status, "status.json") and not invalid(history, "history.json"), f"{status.said}{history.said}")
    expect(moment in (status.document()["last_change"]["restored_to"] or ""), status.said)
    present = next(row for row in history.document()["timelines"] if row["present"])
    expect(present["origin"] == "restore" and moment in present["why"], json.dumps(present))
    story.await_words("status", f"a restore to {moment}")


def pasted_time_is_that_moment(story: Story) -> None:
    """Two commits in one second."""
    story.sql("create table pasted (n int)")
    time.sleep(1.1 - time.time() % 1)
    moment = story.cluster.on(story.cluster.primary(), *AS_POSTGRES, "psql", "-XAtq", "-c", "insert into pasted values (1)",
                              "-c", "select clock_timestamp()", "-c", "insert into pasted values (2)")
    said = story.command("restore", "--database", "postgres", "--table", "pasted", "--to-time", moment, "--out", "-").said
    commit = re.findall(r"up to the commit of (.*)", said)[0]
    found = story.numbers_at("--to-time", commit, statement="table pasted")
    expect("\n1\n\\." in said and found == [1], f"at {commit}: {found}; at {moment}: {said}")


def mistakes_stop_no_node(story: Story) -> None:
    cluster = story.cluster
    started = cluster.everywhere(lambda host: cluster.sql(host, "select pg_postmaster_start_time()"))
    for words, reason in ((("--to-name", "mistpyed"), "no node knows a restore point"),
                          (("--to-lsn", "FF/0"), "after the end of the WAL"),
                          (("--latest", "--of", "7000000000000000001"), "no backups of the cluster"),
                          (("--latest", "--of", "last"), "no backups of an earlier cluster")):
        story.command("restore", "--yes", *words, code=REFUSED, says=reason)
    expect(started == cluster.everywhere(lambda host: cluster.sql(host, "select pg_postmaster_start_time()")), "one stopped")
    story.sql("select pg_create_restore_point('made by hand')")
    story.command("restore", "--dry-run", "--to-name", "made by hand")
    first = re.findall(r"any moment since (\S+)", story.command("backup", "list").said)[0]
    story.command("restore", "--dry-run", "--to-time", first)
    story.command("restore", "--database", "postgres", "--table", "story", "--table", "stroy", "--out", "-", code=FAILED,
                  says="stroy")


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


def goes_on_after_power_loss(story: Story) -> None:
    """At each step in turn, of a node whose pg_wal is a link. An undo meanwhile would undo an earlier restore."""
    cluster = story.cluster
    (moment, chapters), _ = story.tell(), story.tell()
    primary = cluster.primary()
    node = cluster.others(primary)[-1]
    story.command("fence", node, "--yes")
    cluster.on(node, *AS_POSTGRES, "sh", "-ec", f"cd {story.home}; mv data/pg_wal wal; ln -s {story.home}/wal data/pg_wal")
    story.command("unfence", node, "--yes")
    story.await_health()
    words = ("restore", "--on", node, "--to-time", moment)
    for step in ("copying the data back", "replaying what", f"stopping {primary}", "starting with the restored data"):
        with story.begun(*words, "--yes", until=step) as command:
            if step == "replaying what":
                wait_for(lambda: bool(cluster.try_on(node, "ls", f"{story.home}/data/postmaster.pid")), 30, 0)
            cluster.lab("kill", node)
            command.kill()
        cluster.lab("boot", node)
        print(f"      power lost at {step!r}; primary: {cluster.primaries()}", flush=True)
        expect(wait_for(lambda: pgmahout(cluster, *words, "--dry-run").code == 0, HANGS, 2), "it cannot be repeated")
        story.command("restore", "--undo", "--yes", code=REFUSED, says="has not finished")
    story.command(*words, "--yes")
    story.expect_everywhere(chapters)
    expect("PAUSED" not in pgmahout(cluster, "status").said, "failover is still paused")
    expect(cluster.try_on(node, "readlink", f"{story.home}/data/pg_wal") == f"{story.home}/wal", "pg_wal is no link")


def weekly_test_gives_way(story: Story) -> None:
    """Both choose the same node. The test is not counted as failed."""
    moment, chapters = story.tell()
    story.tell()
    with story.begun("backup", "prove", until="copying the data back"):
        story.command("restore", "--yes", "--to-time", moment)
    story.expect_everywhere(chapters)
    expect("not_proven" not in pgmahout(story.cluster, "status", "--json").said, "the test counts as failed")


def backups_mind_no_timeout_or_version(story: Story) -> None:
    """One changed byte makes the standby's pgBackRest another version."""
    cluster = story.cluster
    maker = cluster.others(cluster.primary())[-1]
    limits = "alter role all set statement_timeout = 5; alter role all set idle_session_timeout = 5"
    unlimited = (*AS_POSTGRES, "env", "PGOPTIONS=-c statement_timeout=0 -c idle_session_timeout=0", "psql", "-Xc")
    primary = cluster.primary()
    with between(lambda: cluster.on(primary, *unlimited, limits), lambda: cluster.on(primary, *unlimited, "alter role all reset all")):
        story.command("backup")
        story.command("backup", "prove")
    version = cluster.on(maker, "pgbackrest", "version").split()[-1]
    with between(lambda: cluster.on(maker, "sed", "-i.real", f"s/{re.escape(version)}/3{version[1:]}/g", "/usr/bin/pgbackrest"),
                 lambda: cluster.on(maker, "mv", "/usr/bin/pgbackrest.real", "/usr/bin/pgbackrest")):
        story.command("backup")
    last = story.listed()["backups"][-1]["ended"].removesuffix("Z")
    expect(last in cluster.on(primary, "cat", "/var/lib/pgmahout/backup.json"), "the primary has not made the backup")


def add_foreign_timeline(story: Story) -> None:
    """A promoted copy of the data has archived into the repository, as an earlier release let a rehearsal do."""
    cluster, directory = story.cluster, f"{story.home}/aside"
    host = cluster.others(cluster.primary())[-1]
    story.tell()
    story.command("restore", "--aside", directory, "--on", host)
    before = set(story.place.names())
    cluster.on(host, *AS_POSTGRES, "bash", "-ec", f"""cd {directory}; ask() {{ psql -XAtq -h {directory} -c "$1"; }}
        ask 'insert into story values (666)'
        last=$(ask 'select pg_walfile_name(pg_switch_wal())')
        for file in data/pg_wal/${{last:0:8}}*; do
            [[ $file > data/pg_wal/$last && $file != *.history ]] || pgbackrest --config=/etc/pgmahout/pgbackrest.conf \\
                --stanza=$(ask 'select system_identifier from pg_control_system()') --pg1-path=$PWD/data archive-push $PWD/$file
        done
        /usr/lib/postgresql/{SYSTEM.postgresql}/bin/pg_ctl -D . stop; rm -r {directory}""", seconds=120)
    expect(any(name.endswith(".history") for name in set(story.place.names()) - before), "no timeline was added")
    with timers_rest(story):
        let_timers_fire(story)
    story.await_words("status", "name a new pgmahout_backup_target and run site.yml")


def foreign_timeline_is_not_followed(story: Story) -> None:
    add_foreign_timeline(story)
    _, chapters = story.tell()
    expect(story.numbers_at("--latest") == chapters, "the other cluster's data were restored")
    story.command("restore", "--latest", "--yes")
    story.expect_everywhere(chapters)


def new_target_ends_the_sharing(story: Story) -> None:
    """The remedy that status gives for a foreign timeline. No step can follow it."""
    add_foreign_timeline(story)
    story.place.move()
    play_site(story.cluster, "-t", "backup")
    expect(wait_for(lambda: pgmahout(story.cluster, "backup").code == 0, HANGS, 10), "no backup can be made there")
    _, chapters = story.tell()
    expect(story.numbers_at("--latest") == chapters, "chapters are missing")
    story.command("status")


def old_passwords_do_not_come_back(story: Story) -> None:
    moment, chapters = story.tell()
    old = story.password
    story.change_passwords()
    story.command("restore", "--yes", "--to-time", moment)
    story.expect_everywhere(chapters)
    expect(story.lets_in("ledger", story.password) and not story.lets_in("ledger", old), "the application's password")
    story.command("verify")
    is_called_a_restore(story, moment)


def right_cluster_comes_back(story: Story) -> None:
    """After the loss of all hosts, the repository gets a backup of the empty cluster that follows."""
    _, chapters = story.tell()
    story.fill_wal(1)
    story.await_wal()
    lost = story.sql("select system_identifier from pg_control_system()")
    story.lose_all_hosts()
    story.command("bootstrap", "--yes", "--accept-new-host-keys")
    wait_for(lambda: pgmahout(story.cluster, "backup").code == 0, HANGS, 10)
    story.command("restore", "--latest", "--of", "last", "--yes", says=f"of the cluster {lost}")
    story.expect_everywhere(chapters)
    story.command("backup", "clusters", says="never had a table")
    story.command("restore", "--latest", "--of", "last", "--yes", code=REFUSED, says="no backups of an earlier cluster")


BROKEN = (second_copy_of_a_file_stops_no_queue, last_commits_survive_a_crash_of_all, crashed_cluster_goes_back_and_forth,
          killed_primary_gives_its_last_commits, pasted_time_is_that_moment, mistakes_stop_no_node, private_server_is_sealed,
          goes_on_after_power_loss, weekly_test_gives_way)
CHANGED = (backups_mind_no_timeout_or_version, foreign_timeline_is_not_followed, old_passwords_do_not_come_back,
           right_cluster_comes_back, new_target_ends_the_sharing)
