"""A life drawn from a seed, beside a list of what each of its moments must contain."""

import random
from dataclasses import dataclass, field

from backuplib.places import expect
from backuplib.story import Story

# How many of the listed moments are restored in the end. All marks are.
SAMPLE = 8


@dataclass
class Life:
    story: Story
    chance: random.Random
    moments: dict[tuple[str, str], list[int]] = field(default_factory=dict)  # by the words of a restore
    given_up: list[int] | None = None  # by the last restore

    def write(self) -> None:
        moment, chapters = self.story.tell()
        self.moments["--to-time", moment] = chapters

    def failover(self) -> None:
        cluster = self.story.cluster
        lost = cluster.primary()
        cluster.lab("kill", lost)
        self.write()
        cluster.lab("boot", lost)

    def backup(self) -> None:
        self.story.command("backup", *self.chance.choice([(), ("--full",)]))

    def mark(self) -> None:
        name = f"mark-{self.chance.randrange(2)}"
        self.story.command("backup", "mark", name)
        self.moments["--to-name", name] = self.story.told

    def go_to(self, words: tuple[str, ...], chapters: list[int]) -> None:
        self.given_up = self.story.told
        self.story.command("restore", "--yes", *words)
        self.story.told = chapters

    def restore(self) -> None:
        self.go_to(*self.chance.choice(list(self.moments.items())))

    def undo(self) -> None:
        if self.given_up is None:
            return self.restore()
        self.go_to(("--undo",), self.given_up)

    def new_passwords(self) -> None:
        self.story.change_passwords()

    def loss_of_all_hosts(self) -> None:
        """The marks were recorded on the hosts."""
        self.story.fill_wal(1)
        self.story.await_wal()
        self.story.lose_all_hosts()
        self.story.command("bootstrap", "--from-backups", "--yes", "--accept-new-host-keys")
        self.moments = {words: chapters for words, chapters in self.moments.items() if words[0] == "--to-time"}
        self.given_up = None


EVENTS = (*[Life.failover, Life.backup, Life.mark, Life.restore, Life.undo] * 2, Life.restore, Life.new_passwords,
          Life.loss_of_all_hosts)


def every_moment_is_kept(story: Story) -> None:
    life = Life(story, random.Random(story.seed))
    life.write()
    for event in life.chance.sample(EVENTS, len(EVENTS)):
        print(f"      seed {story.seed}: {event.__name__}", flush=True)
        event(life)
        story.expect_everywhere(story.told)
        expect(story.lets_in("ledger", story.password), "today's password is refused")
        life.write()
    times = [words for words in life.moments if words[0] == "--to-time"]
    for words in life.chance.sample(times, SAMPLE) + [words for words in life.moments if words not in times]:
        found = story.numbers_at(*words)
        expect(found == life.moments[words], f"seed {story.seed}, {' '.join(words)}: {found}, not {life.moments[words]}")
