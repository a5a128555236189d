"""Two repositories: a backup host nearby, and an object store far away."""

from backuplib.places import ObjectStore, expect
from backuplib.story import Story
from failoverlib.cluster import HANGS, wait_for
from failoverlib.lab import play_site

SECOND = ("--second",)


def an_object_store_stands_in_for_the_first(story: Story) -> None:
    store = ObjectStore(story.cluster)
    store.introduce()
    with store.running():
        story.place.configure(**{name.replace("_backup_", "_second_backup_"): value for name, value in store.settings().items()})
        play_site(story.cluster, "--skip-tags", "verify")
        story.await_words("status", "; test restore")
        story.command("verify")
        _misses_no_wal_of_its_outage(story, store)
        _restores_the_cluster(story)


def _misses_no_wal_of_its_outage(story: Story, store: ObjectStore) -> None:
    with store.outages()["frozen"]:
        story.tell()
        story.fill_wal(3)
        story.command("backup")
        waiting = ("ls", f"{story.home}/archive/waiting")
        expect(wait_for(lambda: not story.cluster.on(story.cluster.primary(), *waiting), HANGS), "the first waits for the second")
    expect(story.numbers_at("--latest", *SECOND) == story.told, "the second lacks WAL of its outage")


def _restores_the_cluster(story: Story) -> None:
    moment, chapters = story.tell()
    story.tell()
    with story.place.outages()["refusing"]:
        story.command("restore", "--to-time", moment, "--yes", *SECOND)
        story.expect_everywhere(chapters)
    story.tell()
    expect(story.numbers_at("--latest") == story.told, "the first has not followed the restore")
