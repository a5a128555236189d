"""Tests of the clone on real PostgreSQL: two machines (machines.py), the real agent, real faults.
"""

import json
import os
import pathlib
import signal
import subprocess
import termios
import time

import pytest

import machines as lan

pytestmark = pytest.mark.apart
TABLE = "SELECT count(*), coalesce(sum(n), 0) FROM filler"


class World:
    """Both machines and the command line tool; every test starts with a bare standby."""

    def __init__(self, build, base):
        self.base, self.log = base, ""
        self.pgmahout = str(build / "tools/pgmahout")
        lan.make_lan()
        tools = [str(build / "tools/node")]
        self.primary = lan.Machine(1, base, tools)
        self.standby = lan.Machine(2, base, tools)
        self.inventory = f"{base}/hosts.yml"
        self._set_up_ssh()
        self.primary.make_primary()
        self.primary.sql("CREATE TABLE filler AS SELECT n, repeat('x', 900) AS t"
                         " FROM generate_series(1, 60000) n")

    def _set_up_ssh(self):
        key = f"{self.base}/key"
        lan.call("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key)
        public = pathlib.Path(key + ".pub").read_text("utf-8")
        both = [self.primary, self.standby]
        self.known_hosts = pathlib.Path(self.base) / "known_hosts"
        self.known_hosts.write_text("".join(m.start_sshd(public) for m in both), "utf-8")
        pathlib.Path(self.inventory).write_text(
            lan.inventory_of(both, key, str(self.known_hosts)), "utf-8")
        described = lan.call(self.pgmahout, "inventory", "-i", self.inventory).stdout
        for machine in both:
            machine.write("/etc/pgmahout/cluster.json", described)

    def reset(self):
        self.standby.run("/usr/bin/systemctl", "stop", lan.UNIT, check=False)
        self.standby.run("umount", "/data1/pgsql/15", check=False)
        self.standby.run("sh", "-c", "rm -rf /data1/pgsql/15/* /data2")
        self.primary.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_replication")
        wait(lambda: self.primary.sql("SELECT count(*) FROM pg_stat_replication") == "0", "peace")
        for slot in self.slots():
            self.primary.sql(f"SELECT pg_drop_replication_slot('{slot}')")

    def slots(self):
        return self.primary.sql("SELECT slot_name FROM pg_replication_slots").split()

    def clone(self, **fields):
        fields = {"primary": self.primary.name, "deadline": 60, **fields}
        return self.standby.agent("clone", **fields)

    def start_clone(self, **fields):
        """A clone that is at work: returns once it has copied something."""
        fields = {"primary": self.primary.name, "deadline": 60, "max_rate": "8M", **fields}
        process = self.standby.start_agent("clone", **fields)
        wait(lambda: self.copied_bytes() > 5_000_000, "the copy to begin")
        return process

    def copied_bytes(self):
        found = lan.call("du", "-sb", self.standby.path(lan.DATA + ".pgmahout-new"), check=False)
        return int(found.stdout.split()[0]) if found.stdout else 0

    def leftovers(self):
        here = pathlib.Path(self.standby.path("/data1/pgsql/15"))
        return sorted(p.name for p in here.iterdir() if p.name not in ("data", "data.pgmahout-lock"))

    def expect_streaming(self):
        # The sender of a backup that was cut off lingers until the primary's own time limit.
        rows = self.primary.sql("SELECT application_name, state FROM pg_stat_replication"
                                " WHERE state <> 'backup'")
        check(rows == f"{self.standby.name}|streaming", f"pg_stat_replication says {rows!r}")
        self.primary.sql("CREATE TABLE IF NOT EXISTS beat (n int); INSERT INTO beat VALUES (1)")
        want = self.primary.sql("SELECT count(*) FROM beat")
        wait(lambda: self.standby.sql("SELECT count(*) FROM beat") == want, "a row to arrive")
        check(self.standby.sql(TABLE) == self.primary.sql(TABLE), "the copied rows differ")


def check(truth, message):
    if not truth:
        raise AssertionError(message)


def wait(condition, what, seconds=20):
    end = time.monotonic() + seconds
    while not condition():
        check(time.monotonic() < end, f"waited in vain for {what}")
        time.sleep(0.05)


def process_of(pattern):
    """Processes of this test whose command line begins with that program."""
    found = []
    for entry in pathlib.Path("/proc").iterdir():
        if not entry.name.isdigit():
            continue
        try:
            command = (entry / "cmdline").read_bytes().split(b"\0")[0].decode()
        except OSError:
            continue
        if command == pattern:
            found.append(int(entry.name))
    return found


def test_clone_then_nothing_to_do(w):
    kind, answer, progress = w.clone(start=True)
    check(kind == "result" and answer["changed"], f"{kind} {answer}")
    check(answer["bytes"] > 50_000_000, f"only {answer['bytes']} bytes are said to be copied")
    check(progress and progress[-1]["bytes"] <= progress[-1]["total"] * 1.1, f"{progress[-1:]}")
    w.expect_streaming()
    check(w.slots() == [w.standby.slot], f"slots: {w.slots()}")
    check(w.leftovers() == [], f"left behind: {w.leftovers()}")
    mode = os.stat(w.standby.path(lan.DATA)).st_mode & 0o777
    check(mode == 0o700, f"the data directory has mode {mode:o}")
    kind, answer, _ = w.clone(start=True, replace=True)
    check(kind == "result" and not answer["changed"], f"second run: {kind} {answer}")


def test_state_is_written_once(w):
    w.primary.sql("ALTER SYSTEM SET primary_conninfo = 'host=residue'")
    w.primary.sql("ALTER SYSTEM SET work_mem = '7MB'")
    try:
        kind, answer, _ = w.clone(start=True)
        check(kind == "result", f"{kind} {answer}")
        conf = pathlib.Path(w.standby.path(lan.DATA + "/postgresql.auto.conf")).read_text("utf-8")
        check(conf.count("primary_conninfo") == 1 and "residue" not in conf, conf)
        check("work_mem" in conf, "a setting of the primary's own was lost")
        info = w.standby.sql("SHOW primary_conninfo")
        for word in ("application_name='Node-2.example'", "passfile=", "connect_timeout=",
                     "keepalives_idle=", "tcp_user_timeout="):
            check(word in info, f"{word} is not in {info}")
        check("secret" not in info, "there is a password in it")
        check(w.standby.sql("SHOW primary_slot_name") == w.standby.slot, "wrong slot name")
    finally:
        w.primary.sql("ALTER SYSTEM RESET ALL")


def test_foreign_cluster_is_refused(w):
    w.standby.run(f"{lan.BIN}/initdb", "-D", lan.DATA, "-N", user="postgres")
    kind, answer, _ = w.clone(replace=True)
    check(kind == "error" and answer["kind"] == "refused", f"{kind} {answer}")
    check("another cluster" in answer["what"] and answer["hint"], f"{answer}")
    check(w.standby.exists(lan.DATA + "/global/pg_control"), "the foreign cluster is gone")
    check(w.slots() == [], f"slots: {w.slots()}")


def test_other_files_are_refused(w):
    w.standby.run("sh", "-c", f"mkdir {lan.DATA} && echo x > {lan.DATA}/precious", user="postgres")
    kind, answer, _ = w.clone(replace=True)
    check(kind == "error" and answer["kind"] == "refused", f"{kind} {answer}")
    check(w.standby.exists(lan.DATA + "/precious"), "the file is gone")


def test_same_cluster_only_with_replace(w):
    check(w.clone(start=True)[0] == "result", "the first clone failed")
    w.standby.run("/usr/bin/systemctl", "stop", lan.UNIT)
    w.standby.run("rm", lan.DATA + "/standby.signal")
    kind, answer, _ = w.clone()
    check(kind == "error" and answer["kind"] == "refused" and "--replace" in answer["hint"],
          f"{kind} {answer}")
    kind, answer, _ = w.clone(replace=True, start=True)
    check(kind == "result" and answer["changed"], f"{kind} {answer}")
    w.expect_streaming()
    check(w.leftovers() == [], f"left behind: {w.leftovers()}")


def test_stale_standby_is_stopped_and_replaced(w):
    check(w.clone(start=True)[0] == "result", "the first clone failed")
    w.standby.sql("ALTER SYSTEM SET primary_conninfo = 'host=10.97.0.77 connect_timeout=1'")
    w.standby.sql("SELECT pg_reload_conf()")
    wait(lambda: w.primary.sql("SELECT count(*) FROM pg_stat_replication") == "0", "the cut")
    kind, answer, _ = w.clone()
    check(kind == "error" and answer["kind"] == "refused", f"without replace: {kind} {answer}")
    kind, answer, _ = w.clone(replace=True, start=True)
    check(kind == "result" and answer["changed"], f"{kind} {answer}")
    w.expect_streaming()


def test_running_primary_is_never_replaced(w):
    check(w.clone(start=True)[0] == "result", "the first clone failed")
    w.standby.sql("SELECT pg_promote()")
    kind, answer, _ = w.clone(replace=True)
    check(kind == "error" and answer["kind"] == "refused", f"{kind} {answer}")
    check(w.standby.sql("SELECT pg_is_in_recovery()") == "f", "it was stopped or replaced")


def test_stopped_standby_is_started(w):
    check(w.clone(start=False)[0] == "result", "the first clone failed")
    kind, answer, _ = w.clone(start=True)
    check(kind == "result" and answer["changed"] and answer["bytes"] == 0, f"{kind} {answer}")
    w.expect_streaming()


def test_agent_killed_in_the_middle(w):
    process = w.start_clone()
    agents = process_of(lan.AGENT)
    check(len(agents) == 1, f"agents: {agents}")
    os.kill(agents[0], signal.SIGKILL)
    process.wait()
    check(w.slots() == [w.standby.slot], "the slot should still be there, nobody could drop it")
    check(not w.standby.exists(lan.DATA), "an unfinished copy stands in for a data directory")
    kind, answer, _ = w.clone(start=True)
    check(kind == "result" and answer["changed"], f"{kind} {answer}")
    w.expect_streaming()
    check(w.leftovers() == [], f"left behind: {w.leftovers()}")
    check(w.slots() == [w.standby.slot], f"slots: {w.slots()}")


def test_slot_of_a_killed_run_is_dropped_when_the_next_fails(w):
    process = w.start_clone()
    os.kill(process_of(lan.AGENT)[0], signal.SIGKILL)
    process.wait()
    w.standby.run("mv", f"{lan.BIN}/pg_basebackup", f"{lan.BIN}/pg_basebackup.away")
    try:
        kind, answer, _ = w.clone()
    finally:
        w.standby.run("mv", f"{lan.BIN}/pg_basebackup.away", f"{lan.BIN}/pg_basebackup")
    check(kind == "error" and answer["kind"] == "failed", f"{kind} {answer}")
    check(w.slots() == [], f"slots: {w.slots()}")
    check(w.leftovers() == [], f"left behind: {w.leftovers()}")


def test_basebackup_killed(w):
    process = w.start_clone()
    for number in process_of(f"{lan.BIN}/pg_basebackup"):
        os.kill(number, signal.SIGKILL)
    kind, answer, _ = lan.answer_of(process)
    check(kind == "error" and answer["kind"] == "failed", f"{kind} {answer}")
    check(w.leftovers() == [] and not w.standby.exists(lan.DATA), f"left: {w.leftovers()}")
    check(w.slots() == [], f"slots: {w.slots()}")
    check(w.clone(start=True)[0] == "result", "the next run failed")
    w.expect_streaming()


def test_stalled_copy_goes_on(w):
    """For three times the primary's wal_sender_timeout, as when the disk stalls."""
    process = w.start_clone()
    copiers = process_of(f"{lan.BIN}/pg_basebackup")
    check(copiers, "no pg_basebackup runs")
    for number in copiers:
        os.kill(number, signal.SIGSTOP)
    time.sleep(10)
    for number in copiers:
        os.kill(number, signal.SIGCONT)
    kind, answer, _ = lan.answer_of(process)
    check(kind == "result", f"{kind} {answer}")


def test_failure_leaves_the_old_standby_running(w):
    check(w.clone(start=True)[0] == "result", "the first clone failed")
    w.standby.sql("ALTER SYSTEM SET primary_conninfo = 'host=10.97.0.77 connect_timeout=1'")
    w.standby.sql("SELECT pg_reload_conf()")
    wait(lambda: w.primary.sql("SELECT count(*) FROM pg_stat_replication") == "0", "the cut")
    process = w.start_clone(replace=True, start=True)
    for number in process_of(f"{lan.BIN}/pg_basebackup"):
        os.kill(number, signal.SIGKILL)
    kind, answer, _ = lan.answer_of(process)
    check(kind == "error", f"{kind} {answer}")
    check(w.standby.sql("SELECT pg_is_in_recovery()") == "t", "the old standby does not run")
    check(w.slots() == [w.standby.slot], "its slot, which was there before, is gone")


def test_nobody_listens_any_more(w):
    process = w.start_clone()
    process.stdout.close()
    process.stderr.close()
    process.wait(timeout=20)
    check(w.leftovers() == [] and not w.standby.exists(lan.DATA), f"left: {w.leftovers()}")
    check(w.slots() == [], f"slots: {w.slots()}")


def test_network_cut(w):
    """The copy waits for the link as long as its caller lets it stand still."""
    process = w.start_clone(deadline=20)
    lan.call("ip", "link", "set", w.standby.link, "down")
    try:
        began = time.monotonic()
        kind, answer, _ = lan.answer_of(process)
        took = time.monotonic() - began
    finally:
        lan.call("ip", "link", "set", w.standby.link, "up")
    check(kind == "error", f"{kind} {answer}")
    check(took < 45, f"it took {took:.0f} s to notice")
    check(not w.standby.exists(lan.DATA), "an unfinished copy stands in for a data directory")
    wait(lambda: w.standby.run("psql", "-h", w.primary.address, "-p", str(lan.PORT), "-c", "",
                               user="postgres", check=False).returncode == 0, "the network")
    kind, answer, _ = w.clone(start=True)
    check(kind == "result", f"{kind} {answer}")
    w.expect_streaming()
    check(w.slots() == [w.standby.slot], f"slots: {w.slots()}")
    check(w.leftovers() == [], f"left behind: {w.leftovers()}")


def test_disk_full(w):
    w.standby.run("mount", "-t", "tmpfs", "tmpfs", "/data1/pgsql/15", "-o", "size=130m,mode=777")
    process = w.start_clone()
    w.standby.run("sh", "-c", "cat /dev/zero > /data1/pgsql/15/ballast", check=False)
    kind, answer, _ = lan.answer_of(process)
    check(kind == "error" and "No space left" in answer["what"], f"{kind} {answer}")
    check(w.leftovers() == ["ballast"] and w.slots() == [], f"{w.leftovers()} {w.slots()}")
    kind, answer, _ = w.clone()
    check(kind == "error" and "MiB are free" in answer["what"], f"{kind} {answer}")
    w.standby.run("rm", "/data1/pgsql/15/ballast")
    check(w.clone(start=True)[0] == "result", "with room again it still fails")
    w.expect_streaming()


def test_mount_point_is_refused(w):
    w.standby.run("mkdir", lan.DATA)
    w.standby.run("mount", "-t", "tmpfs", "tmpfs", lan.DATA, "-o", "mode=777")
    kind, answer, _ = w.clone()
    w.standby.run("umount", lan.DATA)
    check(kind == "error" and answer["kind"] == "refused", f"{kind} {answer}")
    check("mount point" in answer["what"] and answer["hint"], f"{answer}")


def test_tablespace(w):
    for machine in (w.primary, w.standby):
        machine.run("sh", "-c", "mkdir -p '/data2/a = b' && chown -R postgres /data2")
    w.primary.sql("CREATE TABLESPACE t LOCATION '/data2/a = b'")
    w.primary.sql("CREATE TABLE far TABLESPACE t AS SELECT generate_series(1, 1000) n")
    try:
        for place in ("a = b", "a = b/pgmahout-a", "a = b/pgmahout-b", "a = b/pgmahout-a"):
            kind, answer, _ = w.clone(start=True, replace=True)
            check(kind == "result", f"{place}: {kind} {answer}")
            w.expect_streaming()
            check(w.standby.sql("SELECT sum(n) FROM far") == "500500", "the table is not whole")
            here = w.standby.sql("SELECT pg_tablespace_location(oid) FROM pg_tablespace"
                                 " WHERE spcname = 't'")
            check(here == "/data2/" + place, f"the tablespace is in {here}, not {place}")
            used = [str(p.relative_to(w.standby.path("/data2")).parent)
                    for p in pathlib.Path(w.standby.path("/data2")).rglob("PG_*")]
            check(used == [place], f"there are tablespace files in {used}")
            w.standby.run("/usr/bin/systemctl", "stop", lan.UNIT)
    finally:
        w.primary.sql("DROP TABLE far")
        w.primary.sql("DROP TABLESPACE t")
        w.primary.run("rm", "-rf", "/data2")


def test_max_rate(w):
    began = time.monotonic()
    check(w.clone(max_rate="16M")[0] == "result", "the clone failed")
    slow = time.monotonic() - began
    check(slow > 3, f"about 80 MB at 16 MB/s took {slow:.1f} s")
    kind, answer, _ = w.clone(max_rate="1; rm -rf /")
    check(kind == "error" and answer["kind"] == "invalid", f"{kind} {answer}")


def test_two_at_once(w):
    first = w.start_clone()
    kind, answer, _ = w.clone()
    check(kind == "error" and answer["kind"] == "refused" and "lock" in answer["what"],
          f"{kind} {answer}")
    kind, answer, _ = lan.answer_of(first)
    check(kind == "result", f"{kind} {answer}")


def test_damaged_page_is_noticed(w):
    path = w.primary.sql("CREATE TABLE hurt AS SELECT generate_series(1, 1000) n; CHECKPOINT;"
                         " SELECT pg_relation_filepath('hurt')").splitlines()[-1]
    w.primary.sql("CHECKPOINT")
    with open(w.primary.path(f"{lan.DATA}/{path}"), "r+b") as file:
        file.seek(5000)
        file.write(b"damage")
    kind, answer, _ = w.clone()
    w.primary.sql("DROP TABLE hurt")
    check(kind == "error" and "checksum" in answer["what"], f"{kind} {answer}")
    check(w.leftovers() == [] and w.slots() == [], f"{w.leftovers()} {w.slots()}")


def test_bad_requests(w):
    for fields in ({"primary": "nobody"}, {"primary": w.standby.name}, {"replace": "yes"},
                   {"colour": "red"}, {"deadline": 0}):
        kind, answer, _ = w.clone(**fields)
        check(kind == "error" and answer["kind"] == "invalid", f"{fields}: {kind} {answer}")
    kind, answer, _ = w.standby.agent("format-disk")
    check(kind == "error" and answer["kind"] == "invalid", f"{kind} {answer}")


def run_cli(w, *options, **more):
    argv = [w.pgmahout, "clone", w.standby.name, "-i", w.inventory, "--json", "--yes", *options]
    done = lan.call(*argv, check=False, stdin=subprocess.DEVNULL, timeout=120, **more)
    return done.returncode, json.loads(done.stdout or "{}"), done.stderr


def unmet(told):
    """The evidence and next steps of the failed preconditions."""
    return " ".join(f"{each['evidence']} {each['next']}" for each in told["preconditions"]
                    if not each["holds"])


def test_command_over_ssh(w):
    status, told, errors = run_cli(w, "--dry-run")
    check(status == 0 and told["steps"] and not told["result"], f"{status} {told} {errors}")
    check(not w.standby.exists(lan.DATA) and not w.slots(), "the dry run did something")
    status, told, errors = run_cli(w)
    check(status == 0 and told["result"]["primary"] == w.primary.name, f"{status} {told} {errors}")
    w.expect_streaming()
    status, told, errors = run_cli(w)
    check(status == 0 and told["nothing_to_do"] and not told["result"], f"{status} {told} {errors}")


def test_command_asks_before(w):
    argv = [w.pgmahout, "clone", w.standby.name, "-i", w.inventory]
    done = lan.call(*argv, check=False, stdin=subprocess.DEVNULL, timeout=120)
    check(done.returncode == 2 and "--yes" in done.stderr, f"{done.returncode} {done.stderr}")
    check("copy the data of" in done.stdout, done.stdout)
    check(not w.standby.exists(lan.DATA), "nobody was asked")


def test_command_keeps_what_is_no_standby(w):
    w.standby.run("sh", "-c", f"mkdir {lan.DATA} && echo x > {lan.DATA}/precious", user="postgres")
    status, told, errors = run_cli(w, "--replace")
    check(status == 4 and "no database cluster" in unmet(told), f"{status} {told} {errors}")
    check(w.standby.exists(lan.DATA + "/precious"), "the file is gone")


def test_command_draws_on_a_terminal(w):
    ours, theirs = os.openpty()
    termios.tcsetwinsize(theirs, (24, 100))  # what does not fit is cut off
    argv = [w.pgmahout, "clone", w.standby.name, "-i", w.inventory, "--max-rate", "20M",
            "--yes"]
    process = subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=theirs, text=True)
    os.close(theirs)
    drawn = b""
    try:
        while chunk := os.read(ours, 4096):
            drawn += chunk
    except OSError:  # how a terminal says that the other end is gone
        pass
    text = drawn.decode()
    check(process.wait() == 0, text)
    check("% " in text and "MiB/s" in text and " left" in text, text)
    check("done, " in text, text)
    check("streaming from" in process.stdout.read(), "how it ended is not told")


def test_command_interrupted(w):
    argv = [w.pgmahout, "clone", w.standby.name, "-i", w.inventory, "--max-rate", "8M",
            "--yes"]
    process = subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    wait(lambda: w.copied_bytes() > 5_000_000, "the copy to begin")
    process.send_signal(signal.SIGINT)
    process.communicate(timeout=20)
    check(process.returncode == 8, f"it ended with {process.returncode}")
    wait(lambda: not w.leftovers() and not w.slots(), "the far side to clean up")
    check(not w.standby.exists(lan.DATA), "an unfinished copy stands in for a data directory")


def test_host_key_is_pinned(w):
    pinned = w.known_hosts.read_text("utf-8")
    other = " ".join(pinned.splitlines()[0].split()[1:])
    try:
        for content, words in (("", "no host key is pinned"),
                               (f"[{w.standby.address}]:{lan.SSH_PORT} {other}\n", "not the one")):
            first = pinned.splitlines()[0] + "\n"
            w.known_hosts.write_text(first + content, "utf-8")
            status, told, errors = run_cli(w, "--from", w.primary.name)
            said = unmet(told)
            check(status == 4 and words in said and "SHA256:" in said, f"{status} {said} {errors}")
            check("known_hosts" in said, said)
    finally:
        w.known_hosts.write_text(pinned, "utf-8")


def test_silent_node_needs_from(w):
    lan.call("ip", "link", "set", w.standby.link, "down")
    try:
        status, told, errors = run_cli(w, "--deadline", "10")
        check(status == 4 and "--from" in unmet(told), f"{status} {told} {errors}")
        status, told, errors = run_cli(w, "--deadline", "10", "--from", w.primary.name)
        check(status == 4 and w.standby.name in str(told), f"{status} {told} {errors}")
    finally:
        lan.call("ip", "link", "set", w.standby.link, "up")


def test_key_that_is_not_known(w):
    authorized = pathlib.Path(w.standby.path("/root/.ssh/authorized_keys"))
    content = authorized.read_text("utf-8")
    authorized.write_text("", "utf-8")
    try:
        status, told, errors = run_cli(w, "--from", w.primary.name)
        check(status == 4 and "is not accepted" in unmet(told), f"{status} {told} {errors}")
    finally:
        authorized.write_text(content, "utf-8")
