"""Backups are made, tested and monitored, whatever happens to the nodes and the repository."""

import json
import re
import shlex
from contextlib import ExitStack, nullcontext

from backuplib.places import BackupHost, Fault, ObjectStore, between, expect
from backuplib.restoring import story_begins
from backuplib.story import Story
from failoverlib import site, transcripts, watch
from failoverlib.cluster import HANGS, ROOT, run, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import NOT_WELL, REFUSED, once_allowed, pgmahout
from ledgerlib import receipts

FAILED = 5


def is_proven_by_itself(story: Story) -> None:
    """One run of site.yml leads to a backup and a test restore."""
    play_site(story.cluster)
    watch.make_tables(story.cluster)
    story_begins(story)
    expect([each["kind"] for each in story.listed()["backups"]] == ["full"], "not one full backup")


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


def mistakes_end_the_run(story: Story) -> None:
    """The run names the cause, and backups continue as before."""
    cluster = story.cluster
    wrong = {"passphrase is wrong": story.place.set_to(pgmahout_backup_passphrase="Not-the-one-of-before-1")}
    for words, mistake in (wrong | story.place.mistakes()).items():
        with mistake:
            done = run(*cluster.argv("run", "--", "ansible-playbook", "-i", cluster.inventory, "site.yml", "-t", "backup"))
        expect(done.returncode != 0 and words in " ".join(done.stdout.split()), f"no {words!r}: {done.stdout[-3000:]}")
        expect("Not-the-one" not in done.stdout and ObjectStore.SECRET not in done.stdout, "a secret was shown")
        story.fill_wal(1)
        story.await_wal()
    play_site(cluster, "-t", "backup")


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
    with keeper.outages()["refusing"]:
        expect("Start backups" in play_site(cluster, "-t", "backup"), "the nodes were left out with it")


def crash(story: Story) -> None:
    lost = story.cluster.primary()
    story.cluster.on(lost, "sh", "-c", f"kill -9 $(head -n 1 {story.home}/data/postmaster.pid)")


def switch_over(story: Story) -> None:
    ended = once_allowed(story.cluster, "switchover", "--yes")
    expect(ended.code == 0, ended.said)


def no_change_waits_for_the_place(story: Story) -> None:
    """The repository also receives all WAL afterwards."""
    for name, outage in ({"well": nullcontext()} | story.place.outages()).items():
        with outage:
            for change in (crash, switch_over):
                story.fill_wal(1)
                with story.client() as notes:
                    change(story)
                    story.await_writes(notes)
                print(f"      {name}, {change.__name__}: gap {receipts.read(notes).longest().seconds:.2f} s", flush=True)
                story.await_health()
            story.tell()
        story.await_wal()
    expect(story.numbers_at("--latest") == story.told, "chapters are missing")


def let_timers_fire(story: Story) -> None:
    script = "systemctl start pgmahout-backup && systemctl start pgmahout-backup-test"
    story.cluster.everywhere(lambda host: story.cluster.try_on(host, "sh", "-c", script, seconds=900))


def timers_rest(story: Story) -> Fault:
    """Stops the timers, which fire every quarter of an hour and could do so at any time."""
    def timers(verb: str):
        return lambda: story.cluster.everywhere(
            lambda host: story.cluster.on(host, "systemctl", verb, "pgmahout-backup.timer"))
    return between(timers("stop"), timers("start"))


def remedies_work(story: Story) -> None:
    """The repository refuses, and the nodes' records say that the last backup and test restore are years old."""
    with timers_rest(story):
        with story.place.outages()["refusing"]:
            story.fill_wal(1)
            let_timers_fire(story)
            story.await_words("status", "the backup is retried every 15 minutes, or now by pgmahout backup")
            story.await_words("status", "pgmahout-archive then catches up by itself")
        story.await_wal()
        story.cluster.everywhere(lambda host: story.cluster.on(
            host, "sh", "-c", """sed -i -E 's/("(ended|at)": ?")20../\\12020/' /var/lib/pgmahout/backup.json """
            "/var/lib/pgmahout/trial.json; :"))
        for remedy, words in (("pgmahout backup makes one now", ("backup",)), ("pgmahout backup prove", ("backup", "prove"))):
            story.await_words("status", remedy)
            story.command(*words)
        story.command("status")


def failover_in_a_backup(story: Story) -> None:
    """That backup fails, the cluster is unaffected, and the next backup is complete."""
    cluster = story.cluster
    lost = cluster.primary()
    maker = cluster.others(lost)[-1]
    before = len(story.listed()["backups"])
    # The backup waits until its standby has replayed its beginning.
    cluster.sql(maker, "select pg_wal_replay_pause()")
    with story.begun("backup", "--full") as backup:
        asked = "select count(*) from pg_stat_activity where application_name like 'pgBackRest%' and query like '%replay%'"
        expect(wait_for(lambda: cluster.sql(maker, asked) != "0", HANGS), "no backup began")
        story.command("backup", code=REFUSED, says="another backup is running")
        cluster.lab("kill", lost)
        cluster.sql(maker, "select pg_wal_replay_resume()")
        story.tell()
    expect(backup.returncode != 0, "the backup called itself whole")
    story.command("backup", "--full")
    cluster.lab("boot", lost)
    story.await_health()
    expect(len(story.listed()["backups"]) == before + 1, "not one backup more")
    expect(story.numbers_at("--latest") == story.told, "chapters are missing")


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


def killed_test_restore_is_cleared(story: Story) -> None:
    """It leaves a running server and a copy of all data. The next scheduled run removes both."""
    cluster = story.cluster
    maker = cluster.others(cluster.primary())[-1]

    def left() -> list[str]:
        return [cluster.on(maker, "find", story.home, "-maxdepth", "1", "-name", "data.pgmahout-restored"),
                cluster.on(maker, "sh", "-c", "pgrep -f '^postgres: restored' || [ $? = 1 ]")]

    with timers_rest(story):
        with story.begun("backup", "prove", until="checking every table"):
            expect(story.kill_agents(maker), "no agent was at work")
        expect(all(left()), f"the kill left nothing to clear: {left()}")
        let_timers_fire(story)
    expect(not any(left()), f"left behind: {left()}")


def stopped_server_fails_no_test_restore(story: Story) -> None:
    """The test compares the restored data with its node's own. Without those it has no verdict."""
    cluster = story.cluster
    maker = cluster.others(cluster.primary())[-1]
    with timers_rest(story), story.begun("backup", "prove", until="copying the data back") as command:
        cluster.on(maker, "systemctl", "stop", story.unit)
        said = command.communicate()[0]
    cluster.on(maker, "systemctl", "start", story.unit, seconds=120)
    story.await_health()
    expect(".s.PGSQL" in said, f"this proves nothing: {said}")
    expect("backup.not_proven" not in pgmahout(cluster, "status", "--json").said, "status blames the backups")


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


def ledger_shows_a_wrong_moment(story: Story) -> None:
    """Forged rows claim a commit in every second, up to an hour ahead. They spoil later test restores."""
    story.sql("insert into pgmahout_backup.ledger select -1 - n, now() + (3600 - n) * interval '1 s' "
              "from generate_series(0, 86400) n")
    story.expect_everywhere(story.told)
    # A real row agrees by chance with one moment of twelve.
    tries = (pgmahout(story.cluster, "backup", "prove", seconds=900) for _ in range(6))
    ended = next((each for each in tries if each.code != 0), None)
    expect(ended and ended.code == FAILED and re.search("the restored data (lack the|hold a later) commit", ended.said),
           f"the ledger was not missed: {ended}")


def full_place_and_filling_disk(story: Story) -> None:
    """The remaining time is reported, then the hole; a restore into the hole is refused, and a backup closes it."""
    cluster = story.cluster
    primary = cluster.primary()
    early, chapters = story.tell()
    story.fill_wal(1)
    story.await_wal()
    ballast = "fallocate -l $(($(df --output=avail /data1 | tail -n 1) - 1500000))KiB /data1/ballast"
    with timers_rest(story):
        with story.place.full():
            # An empty WAL file is so small that it may fit into the store's last block.
            story.sql("select pg_logical_emit_message(false, '', string_agg(md5(n::text), '')) from generate_series(1, 9999) n")
            story.fill_wal(1)
            story.await_words("diagnose --all", "has disk space for it until about")
            inside, _ = story.tell()
            cluster.on(primary, "sh", "-c", f"cd {story.home}/archive; find . -maxdepth 1 -name '{'?' * 24}' -links 1 -delete")
            with between(lambda: cluster.on(primary, "sh", "-c", ballast), lambda: cluster.on(primary, "rm", "/data1/ballast")):
                story.fill_wal(20)
                story.await_words("status", "deletes the oldest")
        story.await_words("status", "no restore gets to a moment after")
        story.command("restore", "--to-time", early, "--yes", code=REFUSED, says="could not be undone")
        story.command("restore", "--latest", "--yes", code=REFUSED, says="lack WAL")
        let_timers_fire(story)
    expect(all(hole["to"] for hole in story.listed()["holes"]), "no backup has ended the hole")
    said = story.command("restore", "--to-time", inside, "--dry-run", "--json", code=REFUSED, says="lack WAL").document()
    nearest = json.dumps(said).split("--to-lsn ")[1].split(",")[0]
    expect(story.numbers_at("--to-lsn", nearest) == chapters, "the nearest moment has other chapters")
    story.command("backup", "prove")


def second_run_changes_nothing(story: Story) -> None:
    expect(not site.CHANGED.search(play_site(story.cluster, "--check", "--diff", "-t", "backup")), "--check tells changes")
    site.second_run_changes_nothing(story.cluster)
    site.verified(story.cluster)
