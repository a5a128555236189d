"""Restores: beside the cluster, of the whole cluster, and after all machines are lost."""

import shlex
import signal
import subprocess
import time

from backuplib.places import expect
from backuplib.story import Story, in_words
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import PGMAHOUT, REFUSED, pgmahout
from ledgerlib import audit, receipts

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


def agrees_with_the_ledger(story: Story) -> None:
    """Before, across and after two power losses: all rows acknowledged by then, and none sent later."""
    cluster = story.cluster
    moments = []
    with story.client() as notes:
        for _ in range(2):
            story.await_writes(notes)
            moments.append(int(time.time()))
            lost = cluster.primary()
            cluster.lab("kill", lost)
            moments.append(int(time.time()) + 1)
            story.await_writes(notes)
            cluster.lab("boot", lost)
            story.await_health()
        moments.append(int(time.time()))
        story.await_writes(notes)
    to_wall = time.time() - time.monotonic()
    acknowledged = receipts.read(notes).acknowledged
    for moment in moments:
        found = set(story.numbers_at("--to-time", in_words(moment), database="ledger",
                                     statement=audit.STATEMENT.format(run=notes.name)))
        due = {row for row, at in acknowledged.items() if at + to_wall <= moment}
        # One row may have been in flight.
        expect(due and due <= found and max(found) <= max(due) + 1,
               f"at {in_words(moment)}: {sorted(due - found)} are missing, {sorted(found - due)} too many")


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


def last_mark_counts(story: Story) -> None:
    """Of two marks with one name the last counts, also after a later backup and with the node that made them down."""
    for _ in range(2):
        _, chapters = story.tell()
        story.command("backup", "mark", "twice")
    story.tell()
    story.command("backup")
    lost = story.cluster.primary()
    story.cluster.lab("kill", lost)
    story.tell()
    found = story.numbers_at("--to-name", "twice")
    story.cluster.lab("boot", lost)
    story.await_health()
    expect(found == chapters, f"{found} in the place of {chapters}")


def name_has_to_be_typed(story: Story) -> None:
    """Typing "yes" instead of the cluster's name changes nothing."""
    moment, chapters = story.tell()
    story.tell()
    words = story.cluster.argv("run", "--", PGMAHOUT, "restore", "--to-time", moment, "-i", story.cluster.inventory)
    for typed, code, then in (("yes\n", REFUSED, story.told), ("pgmahout\nyes\n", 0, chapters)):
        done = subprocess.run(["script", "-qec", shlex.join(words), "/dev/null"], input=typed, capture_output=True,
                              text=True, timeout=HANGS, check=False)
        expect(done.returncode == code, f"after {typed!r} it ended with {done.returncode}: {done.stdout}")
        story.expect_everywhere(then)


def comes_back_after_all_is_lost(story: Story) -> None:
    """New machines, the same inventory, one command. They die just before the next WAL would have been archived."""
    cluster = story.cluster
    with story.client() as notes:
        story.fill_wal(1)
        worst = time.monotonic() + 58
        story.await_wal()
        time.sleep(max(0.0, worst - time.monotonic()))
        story.lose_all_hosts()
    story.command("bootstrap", "--from-backups", "--yes", "--accept-new-host-keys")
    story.expect_everywhere(story.told)
    kept = {int(row) for row in cluster.psql(cluster.primary(), "ledger", audit.STATEMENT.format(run=notes.name)).split()}
    acknowledged = receipts.read(notes).acknowledged
    expect(kept and all(row in kept for row in acknowledged if row < max(kept)), "archived rows are missing")
    lost = max(acknowledged.values()) - max(at for row, at in acknowledged.items() if row in kept)
    print(f"      lost with all nodes: the last {lost:.1f} s", flush=True)
    story.command("backup", "prove")
