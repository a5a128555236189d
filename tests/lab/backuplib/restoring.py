"""Restores: beside the cluster, of the whole cluster, and after all machines are lost."""

import signal
import time

from backuplib.places import expect
from backuplib.story import Story, in_words
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import REFUSED, pgmahout

USAGE = 2
FAILED = 5


def story_begins(story: Story) -> None:
    story.await_words("status", "was intact")
    story.sql("create table story (chapter bigint)")


def dropped_table_comes_back(story: Story) -> None:
    """The shortest way through all of it: first backup, test restore, and a restore of the whole cluster."""
    story_begins(story)
    moment, chapters = story.tell()
    story.sql("drop table story")
    story.command("restore", "--yes", "--to-time", moment)
    story.expect_everywhere(chapters)


def refuses_what_cannot_be(story: Story) -> None:
    """Each refusal gives the reason and leaves nothing behind."""
    directory = f"{story.home}/none"
    for target, code, reason in ((("--to-time", "2026-12-01 10:00"), USAGE, "give date, time and zone"),
                                 (("--to-time", in_words(time.time() + 3600)), USAGE, "is in the future"),
                                 (("--to-time", "2020-01-01 10:00Z"), REFUSED, "any moment since"),
                                 (("--to-name", "nobody-marked-this"), FAILED, "exited")):
        story.command("restore", "--aside", directory, *target, code=code, says=reason)
    story.command("restore", "--to-time", "2020-01-01 10:00Z", "--dry-run", code=REFUSED, says="any moment since")
    left = story.cluster.everywhere(lambda host: story.cluster.try_on(host, "ls", "-d", directory))
    expect(not any(left), f"left behind: {left}")


def second_person_is_refused(story: Story) -> None:
    """The first user then presses Ctrl-C and cancels the restore."""
    moment, _ = story.tell()
    story.tell()
    other = story.cluster.others(story.cluster.primary())[0]
    with story.begun("restore", "--yes", "--to-time", moment, until="waiting for the last WAL") as first:
        first.send_signal(signal.SIGSTOP)
        try:
            story.command("restore", "--yes", "--latest", "--on", other, code=REFUSED)
            story.await_words("status", "that restore has not finished")
            story.command("restore", "--yes", "--latest", code=REFUSED, says="another restore is running")
            story.command("restore", "--yes", "--cancel", code=REFUSED, says="another restore is running")
        finally:
            first.send_signal(signal.SIGINT)
            first.send_signal(signal.SIGCONT)
    story.command("restore", "--cancel", "--yes")
    story.expect_everywhere(story.told)


def goes_on_wherever_it_is_killed(story: Story) -> None:
    """The command and its agent are killed at each step in turn. The restore can still be undone afterwards."""
    cluster = story.cluster
    moment, chapters = story.tell()
    _, last = story.tell()
    primary = cluster.primary()
    other, node = cluster.others(primary)
    for step in ("stopping this node", "copying the data back", "replaying what", f"stopping {primary}",
                 f"stopping {other}", "starting with the restored data", "promoting"):
        with story.begun("restore", "--yes", "--on", node, "--to-time", moment, until=step) as command:
            expect(story.kill_agents(node), f"no agent was at work at {step!r}")
            command.kill()
        primaries = cluster.primaries()
        print(f"      killed at {step!r}; primary: {primaries}", flush=True)
        expect(len(primaries) <= 1, f"two primaries after {step!r}")
    if "backup.going_back" in pgmahout(cluster, "status", "--json").said:
        story.command("restore", "--yes", "--to-time", moment)
    story.expect_everywhere(chapters)
    expect("PAUSED" not in pgmahout(cluster, "status").said, "failover is still paused")
    story.tell()
    story.command("restore", "--undo", "--yes")
    story.expect_everywhere(last)


def goes_too_far_and_forth_again(story: Story) -> None:
    """The first restore has a standby down. The later moment is on the abandoned timeline, which no journal records."""
    (early, few), (later, more), _ = story.tell(), story.tell(), story.tell()
    dark = story.cluster.others(story.cluster.primary())[0]
    story.cluster.lab("kill", dark)
    wait_for(lambda: pgmahout(story.cluster, "restore", "--latest", "--dry-run").code == 0, HANGS)
    story.command("restore", "--yes", "--to-time", early)
    story.cluster.lab("boot", dark)
    story.expect_everywhere(few)
    story.fill_wal(1)
    story.await_wal()
    story.cluster.everywhere(lambda host: story.cluster.on(host, "sed", "-i", "/gave_up/d", "/var/lib/pgmahout/journal.jsonl"))
    story.command("restore", "--yes", "--to-time", later)
    story.expect_everywhere(more)
