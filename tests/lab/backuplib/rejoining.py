"""How nodes use the backups: old WAL instead of a copy, and copies that spare the primary."""

from contextlib import nullcontext

from backuplib.places import expect
from backuplib.story import Story
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import REFUSED


def throw_wal_away(story: Story, away: str) -> None:
    """Makes the primary discard the WAL that the node needs next."""
    story.tell()
    story.sql("alter system set max_slot_wal_keep_size = 0")
    story.sql("select pg_reload_conf()")
    story.fill_wal(4)
    story.await_wal()
    story.sql("checkpoint")
    story.sql("alter system reset max_slot_wal_keep_size")
    story.sql("select pg_reload_conf()")
    state = story.sql(f"select wal_status from pg_replication_slots where slot_name = '{away}'")
    expect(state == "lost", f"the slot of {away} is {state}")


def expect_rejoin(story: Story, node: str, ways: tuple[str, ...]) -> None:
    def rejoins() -> list[str]:
        return [line["rejoined"] for line in story.cluster.journal(node) if "rejoined" in line]

    before = len(rejoins())
    story.cluster.on(node, "systemctl", "enable", "--now", "pgmahout-heal")
    story.expect_everywhere(story.told)
    expect(wait_for(lambda: len(rejoins()) > before, HANGS) and rejoins()[-1] in ways, f"{node} came back by {rejoins()}")


def lose(story: Story, node: str) -> None:
    story.cluster.on(node, "systemctl", "disable", "pgmahout-heal")
    story.cluster.lab("kill", node)
    throw_wal_away(story, node)
    story.cluster.lab("boot", node)


def lost_slot_needs_no_copy(story: Story) -> None:
    """Unless the repository is unreachable."""
    node = story.cluster.others(story.cluster.primary())[0]
    for outage, ways in ((nullcontext(), ("repoint", "start")), (story.place.outages()["refusing"], ("clone",))):
        lose(story, node)
        with outage:
            expect_rejoin(story, node, ways)


def old_primary_needs_no_copy(story: Story) -> None:
    """The new primary has discarded the WAL since the fork. Without the backups the old primary is copied."""
    for outage, way in ((nullcontext(), "rewind"), (story.place.outages()["refusing"], "clone")):
        node = story.cluster.primary()
        lose(story, node)
        with outage:
            expect_rejoin(story, node, (way,))


def restore_needs_no_copy(story: Story) -> None:
    """pg_rewind reads WAL that the other nodes have long thrown away."""
    moment, chapters = story.tell()
    story.tell()
    for _ in range(2):
        story.fill_wal(3)
        story.await_wal()
        story.sql("checkpoint")
    story.command("restore", "--yes", "--to-time", moment)
    story.expect_everywhere(chapters)
    for node in story.cluster.others(story.cluster.primary()):
        last = [line["rejoined"] for line in story.cluster.journal(node) if "rejoined" in line][-1]
        expect(last == "rewind", f"{node} came back by {last}")


def clones_after_a_promotion_by_hand(story: Story) -> None:
    """The stray timeline never reaches the backups. The data include a tablespace."""
    cluster = story.cluster
    stray, node = cluster.others(cluster.primary())
    cluster.everywhere(lambda host: cluster.on(host, "install", "-d", "-o", "postgres", "-m", "700", "/data1/space"))
    story.sql("create tablespace space location '/data1/space'")
    story.sql("alter table story set tablespace space")
    story.command("restore", "--aside", f"{story.home}/none", code=REFUSED, says="a tablespace was made")
    story.command("backup")
    histories = story.place.files("????????.history")
    cluster.try_on(stray, "sudo", "-u", "postgres", "psql", "-c", "select pg_promote()", "-c", "select pg_switch_wal()")
    story.await_health()
    story.tell()
    story.fill_wal(3)
    story.await_wal()
    story.sql("checkpoint")
    expect(story.place.files("????????.history") == histories, "the stray timeline is among the backups")
    cluster.on(node, "systemctl", "stop", story.unit)
    cluster.on(node, "rm", f"{story.home}/data/standby.signal")
    story.command("clone", node, "--from-backups", "--replace", "--yes", says="the last backup")
    story.expect_everywhere(story.told)
    expect("pgBackRest" in cluster.on(node, "cat", f"{story.home}/data/backup_label.old"), "it is a copy of the primary")
    expect("pgbackrest" not in cluster.sql(node, "show restore_command"), "the standby asks the backups")
    story.command("backup")
    expect(story.numbers_at("--latest") == story.told, "chapters are missing")
    story.sql("alter table story set tablespace pg_default")
    story.sql("drop tablespace space")
    story.command("backup", "--full")
