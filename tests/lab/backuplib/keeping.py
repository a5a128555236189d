"""Backups are made, tested and monitored, whatever happens to the nodes and the repository."""

import shlex
from contextlib import ExitStack

from backuplib.places import BackupHost, Fault, between, expect
from backuplib.restoring import story_begins
from backuplib.story import Story
from failoverlib import transcripts, watch
from failoverlib.cluster import HANGS, ROOT, run, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import NOT_WELL, pgmahout
from failoverlib.site import dry_run_finds_nothing

FAILED = 5


def is_proven_by_itself(story: Story) -> None:
    """One run of site.yml leads to a backup and a test restore."""
    play_site(story.cluster)
    watch.make_tables(story.cluster)
    story_begins(story)
    expect([each["kind"] for each in story.listed()["backups"]] == ["full"], "not one full backup")


def begin_on_a_backup_host(story: Story) -> None:
    story.place = BackupHost(story.cluster)
    story.place.configure()
    is_proven_by_itself(story)
    dry_run_finds_nothing(story.cluster)


def page_is_true(story: Story) -> None:
    def type_in(host: str, words: list[str]) -> str:
        words = shlex.split(" ".join(words))
        if host:
            return run(*story.cluster.argv("exec", host, "--", *words)).stdout
        return pgmahout(story.cluster, *words[1:], seconds=900).said

    story.sql("create table orders as select generate_series(1, 3) as id")
    wrong, played = transcripts.replay(ROOT / "docs/backup.md", type_in, lambda truth: wait_for(truth, HANGS, 2))
    (ROOT / "build/test-logs/backup.md").write_text(played, encoding="utf-8")
    dump = ROOT / "orders.sql"
    rows = dump.read_text("utf-8") if dump.exists() else ""
    dump.unlink(missing_ok=True)
    expect(not wrong, "; ".join(wrong))
    expect("\n1\n2\n3\n" in rows, f"the dump lacks the rows: {rows}")
    story.await_health()
    expect(story.sql("select count(*) from orders") == "3", "the table is not back")


def keys_get_no_shell(story: Story) -> None:
    """Neither a node's key on the backup host, nor the backup host's key on a node."""
    assert isinstance(story.place, BackupHost)
    cluster, keeper = story.cluster, story.place
    for host, login in (("postgres1", f"postgres /etc/pgmahout/ssh_to_backups -p 2222 pgmahout-backup@{keeper.ADDRESS}"),
                        (keeper.NAME, "pgmahout-backup /etc/pgmahout-backup/*/ssh_to_node postgres@10.0.0.181")):
        said = run(*cluster.argv("exec", host, "--", "sh", "-c", f"sudo -u {login} id")).stdout
        expect("may only be used for backups" in said, f"from {host}: {said}")
    remove = f"sudo -u postgres /etc/pgmahout/ssh_to_backups -p 2222 pgmahout-backup@{keeper.ADDRESS} remove"
    cluster.on(keeper.NAME, "sudo", "-u", "pgmahout-backup", "mkdir", "-p", "/srv/backups/pgmahout/archive/7/15-1")
    expect("no folder of a cluster" in cluster.on("postgres1", "sh", "-c", f"{remove} archive 2>&1; {remove} archive/7"), "it removed all")
    expect("7" not in cluster.on(keeper.NAME, "ls", "/srv/backups/pgmahout/archive").split(), "a former cluster stays")
    passphrase = cluster.on("postgres1", "sed", "-n", "s/^repo1-cipher-pass=//p", "/etc/pgmahout/pgbackrest.conf")
    found = cluster.try_on(keeper.NAME, "grep", "-rlsF", "-e", passphrase, "/etc", "/dev/shm", "/srv/backups")
    expect(not found, f"the passphrase lies in {found}")


def crash(story: Story) -> None:
    lost = story.cluster.primary()
    story.cluster.on(lost, "sh", "-c", f"kill -9 $(head -n 1 {story.home}/data/postmaster.pid)")


def timers_rest(story: Story) -> Fault:
    """Stops the timers, which fire every quarter of an hour and could do so at any time."""
    def timers(verb: str):
        return lambda: story.cluster.everywhere(
            lambda host: story.cluster.on(host, "systemctl", verb, "pgmahout-backup.timer"))
    return between(timers("stop"), timers("start"))


def damage_is_found(story: Story) -> None:
    """The test restore finds a flipped byte; backup list and verify find a missing file."""
    def flipped(files: list[str]) -> Fault:
        def flip() -> None:
            for file in files:
                content = bytearray(story.place.read(file))
                content[len(content) // 2] ^= 1
                story.place.write(file, bytes(content))
        return between(flip, flip)

    with flipped(story.place.files("bundle/1")):
        story.command("backup", "prove", code=FAILED, says="the test restore to ")
    story.command("diagnose", "--all", code=NOT_WELL, says="the backups have no recent successful test restore")
    story.command("backup", "prove")
    story.fill_wal(3)
    story.await_wal()
    lost = story.place.files("archive/*/*/*/????????????????????????-*")[-2]
    with flipped([lost]):
        story.command("restore", "--aside", f"{story.home}/none", code=FAILED, says="cannot be read from the backups")
    with timers_rest(story), story.place.hidden(lost):
        story.command("verify", says="the backups lack WAL")
        expect(story.listed()["holes"], f"nobody misses {lost}")
    expect(not story.listed()["holes"], "there is a hole")


def late_wal_fails_no_test_restore(story: Story) -> None:
    """Without the last WAL only some moments fail. A program that cannot run fails them all."""
    cluster = story.cluster
    primary = next(node for node in cluster.nodes if node.name == cluster.primary())
    maker = cluster.others(primary.name)[-1]

    def on_maker(command: str, begin: str, end: str) -> Fault:
        return between(lambda: cluster.on(maker, "sh", "-c", command.format(begin)),
                       lambda: cluster.on(maker, "sh", "-c", command.format(end)))

    def cut_off() -> Fault:
        return on_maker(f"ip rule {{}} to {primary.address} ipproto tcp dport 22 prohibit", "add", "del")

    with timers_rest(story):
        with on_maker("chmod {} /usr/lib/postgresql/*/bin/pg_amcheck", "a-x", "a+x"):
            with ExitStack() as running:
                with cut_off():
                    command = running.enter_context(story.begun("backup", "prove", until="the last WAL did not arrive"))
                said = command.communicate()[0]
            expect("has no verdict" in said, f"late WAL is not named: {said}")
            expect("backup.not_proven" not in pgmahout(cluster, "status", "--json").said, "status blames the backups")
            with cut_off():
                story.command("backup", "prove", code=FAILED, says="the test restore to ")
        story.command("backup", "prove")
