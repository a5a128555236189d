"""Two repositories: a mounted directory nearby, and a backup host far away."""

from concurrent.futures import ThreadPoolExecutor

from backuplib.places import expect
from backuplib.story import Story
from failoverlib.cluster import HANGS, wait_for

SECOND = ("--second",)


def second_is_proven_by_itself(story: Story) -> None:
    story.await_words("status", "; test restore")
    story.command("verify")


def both_back_up_at_once(story: Story) -> None:
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda option: story.command("backup", "--full", *option), ((), SECOND)))


def _works_alone(story: Story, option: tuple[str, ...], queue: str) -> None:
    """More WAL than one push takes, a backup, and a restore that needs WAL after that backup."""
    story.fill_wal(3)
    story.command("backup", *option)
    moment, chapters = story.tell()
    story.tell()
    story.fill_wal(1)
    primary = story.cluster.primary()
    expect(wait_for(lambda: not story.cluster.on(primary, "ls", f"{story.home}/archive/{queue}"), HANGS), "its WAL waits")
    expect(story.numbers_at("--to-time", moment, *option) == chapters, "it restores other chapters")


def neither_waits_for_the_other(story: Story) -> None:
    """Each gets the WAL of its outage afterwards."""
    with story.place.outages()["frozen"]:
        _works_alone(story, SECOND, "waiting-second")
    with story.place.far.outages()["frozen"]:
        _works_alone(story, (), "waiting")
    with story.place.far.outages()["refusing"]:
        story.fill_wal(1)
        story.await_words("status", "second repository: ")
    expect(story.numbers_at("--latest", *SECOND) == story.told, "the second lacks WAL of its outage")


def second_restores_the_cluster(story: Story) -> None:
    moment, chapters = story.tell()
    story.tell()
    with story.place.outages()["refusing"]:
        story.command("restore", "--to-time", moment, "--yes", *SECOND)
        story.expect_everywhere(chapters)
    story.tell()
    for option in ((), SECOND):
        expect(story.numbers_at("--latest", *option) == story.told, "a repository has not followed the restore")


def far_one_outlives_the_site(story: Story) -> None:
    """The inventory names it as the only one."""
    story.lose_all_hosts()
    story.place.far.configure()
    story.command("bootstrap", "--from-backups", "--yes", "--accept-new-host-keys")
    story.expect_everywhere(story.told)


STEPS = (second_is_proven_by_itself, both_back_up_at_once, neither_waits_for_the_other, second_restores_the_cluster,
         far_one_outlives_the_site)
