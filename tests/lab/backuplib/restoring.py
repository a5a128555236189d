"""Restores: beside the cluster, of the whole cluster, and after all machines are lost."""

import time

from backuplib.places import expect
from backuplib.story import Story, in_words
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


def goes_on_wherever_it_is_killed(story: Story) -> None:
    """The command and its agent are killed at each step in turn. The restore can still be undone afterwards."""
    cluster = story.cluster
    moment, chapters = story.tell()
    _, last = story.tell()
    primary = cluster.primary()
    other, node = cluster.others(primary)
    for step in ("copying the data back", f"stopping {primary}", f"stopping {other}", "promoting"):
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
