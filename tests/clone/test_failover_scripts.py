"""Tests of what Pgpool-II runs, on real PostgreSQL: three machines (machines.py), the real
executables called as pgpool.conf calls them, the real agent over real SSH. Pgpool-II itself does
not run here, so follow_primary ends where it would attach.
"""

import contextlib
import itertools
import json
import os
import pathlib
import signal
import subprocess
import time

import pytest

import machines as lan

pytestmark = pytest.mark.apart
TOOLS = ("node", "failover", "follow_primary", "escalation", "de_escalation", "recovery_1st_stage",
         "pgpool_remote_start", "guard", "commit_guard.so")
OK, REFUSED, INCOMPLETE = 0, 4, 6
# No guard runs here that would create them. A primary that rejects Pgpool-II is not replaced.
OWN_ROLES = {"pgmahout_node": "SUPERUSER", "pgpool": ""}


class World:
    """Three machines; every test starts with the first as primary and both others streaming."""

    def __init__(self, build, base):
        lan.make_lan()
        self.log = ""
        tools = [str(build / "tools" / tool) for tool in TOOLS]
        self.nodes = [lan.Machine(index, base, tools) for index in (1, 2, 3)]
        known_hosts = f"{base}/known_hosts"
        pathlib.Path(known_hosts).write_text("".join(m.start_sshd("") for m in self.nodes), "utf-8")
        lan.trust_each_other(self.nodes, known_hosts)
        inventory = f"{base}/hosts.yml"
        pathlib.Path(inventory).write_text(lan.inventory_of(self.nodes), "utf-8")
        described = lan.call(str(build / "tools/pgmahout"), "inventory", "-i", inventory).stdout
        for machine in self.nodes:
            machine.write("/etc/pgmahout/cluster.json", described)
            with open(machine.path("/var/lib/postgresql/.pgpass"), "a", encoding="utf-8") as passfile:
                passfile.writelines(f"*:*:*:{role}:secret\n" for role in OWN_ROLES)
            machine.write("/etc/sudoers.d/vip", mode=0o440, content="".join(
                f"postgres ALL=(root) NOPASSWD: /usr/bin/ip addr {verb} 10.97.0.99/24 dev eth0\n"
                for verb in ("add", "del")))

    def reset(self):
        for node in self.nodes:
            node.run("/usr/bin/systemctl", "stop", lan.UNIT, check=False)
            node.run("sh", "-c", "rm -rf /data1/pgsql/15/* /run/postgresql/* /var/lib/pgmahout/*")
            node.run("ip", "addr", "flush", "dev", "eth0", "to", "10.97.0.99/32")
            lan.call("ip", "link", "set", node.link, "up")
        self.nodes[0].make_primary()
        for role, rights in OWN_ROLES.items():
            self.nodes[0].sql(f"CREATE USER {role} {rights} PASSWORD 'secret'")
        for node in self.nodes[1:]:
            kind, answer, _ = node.agent("clone", primary=self.nodes[0].name, start=True)
            check(kind == "result", f"{kind} {answer}")
        self.expect_streaming(0, [1, 2])
        names = ", ".join(f'"{node.name}"' for node in self.nodes[1:])
        self.nodes[0].sql(f"ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 ({names})'")
        self.nodes[0].sql("SELECT pg_reload_conf()")

    def failover(self, lost, *, proposed, old_primary, on=1):
        """As Pgpool-II runs it: nearly all signals blocked, an empty %D, blanks before numbers."""
        return self.call("failover", on, f" {lost}", self.nodes[lost].address, f" {lan.PORT}", "",
                         f" {proposed}", "", "", str(old_primary), "", "", "", "")

    def follow(self, node, primary, on=1):
        return self.call("follow_primary", on, f" {node}", "", "", "", f" {primary}", "", "",
                         "0", "", "", "", "")

    def call(self, tool, on, *arguments):
        done = self.nodes[on].run(*self.words(tool, *arguments), user="postgres", check=False,
                                  timeout=90)
        return done.returncode, done.stderr

    @staticmethod
    def words(tool, *arguments):
        return ("env", "--block-signal", "--ignore-signal=PIPE", f"/usr/libexec/pgmahout/{tool}",
                *arguments)

    def start_failover(self, lost, *, proposed, on):
        """The same, not waited for."""
        words = self.words("failover", f" {lost}", "", "", "", f" {proposed}", "", "", "0", "", "",
                           "", "")
        return subprocess.Popen(self.nodes[on].argv(*words, user="postgres"), cwd="/", text=True,
                                stderr=subprocess.PIPE)

    def rejoin(self, node, primary, **fields):
        """As the node's own agent does it: ("result" or "error", the object)."""
        process = self.nodes[node].start_agent("rejoin", primary=self.nodes[primary].name, **fields)
        output, self.log = process.communicate(timeout=120)
        last = json.loads(output.splitlines()[-1])
        kind = next(iter(last))
        return kind, last[kind]

    def lose_commits(self, rows=1000):
        """The first node writes WAL that no standby receives, dies, and is replaced by the second."""
        first = self.nodes[0]
        first.sql("CREATE TABLE kept AS SELECT generate_series(1, 1000) n")
        self.cut_standbys_off()
        first.sql("SET synchronous_commit = local; CREATE TABLE lost (n int, t text)")
        first.sql("SET synchronous_commit = local; INSERT INTO lost"
                  f" SELECT n, repeat('x', 900) FROM generate_series(1, {rows}) n")
        kill_postmaster(first)
        self.nodes[1].sql("SELECT pg_promote()")

    def cut_standbys_off(self):
        """No standby receives WAL from here on, not even what waits in a socket."""
        for node in self.nodes[1:]:
            node.sql("ALTER SYSTEM SET primary_conninfo = ''")
            node.sql("SELECT pg_reload_conf()")
            lan_wait(lambda node=node: node.sql("SELECT count(*) FROM pg_stat_wal_receiver") == "0",
                     "the cut")

    def expect_rejoined(self, node, primary):
        lan_wait(lambda: self.nodes[node].name in self.nodes[primary].sql(
            "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'").split(),
            f"{self.nodes[node].name} to stream")
        fresh = f"t{time.monotonic_ns()}"
        self.nodes[primary].sql(f"SET synchronous_commit = local; CREATE TABLE {fresh} (n int)")
        lan_wait(lambda: has_table(self.nodes[node], fresh), "a new table to arrive")
        check(not has_table(self.nodes[node], "lost"), "what nobody got is still there")
        check(not self.fenced(node), "it is still fenced")
        check(self.nodes[node].sql("SELECT count(*) FROM pg_replication_slots") == "0", "slots")
        check(not self.nodes[node].exists("/var/lib/pgmahout/rewinding.json"), "the marker stays")

    def fenced(self, node):
        return self.nodes[node].exists("/var/lib/pgmahout/fence.json")

    def kept(self, node):
        """Directories of WAL that was kept, with the files in them."""
        place = pathlib.Path(self.nodes[node].path("/var/lib/pgmahout/diverged"))
        return {d.name: sorted(f.name for f in d.iterdir()) for d in place.glob("*")}

    def lost(self, node):
        return [line["lost"] for line in self.journal(node) if "lost" in line]

    def journal(self, on):
        text = pathlib.Path(self.nodes[on].path("/var/lib/pgmahout/journal.jsonl"))
        return [json.loads(line) for line in text.read_text("utf-8").splitlines()]

    def primaries(self):
        return [i for i, n in enumerate(self.nodes) if in_recovery(n) == "f"]

    def expect_streaming(self, primary, standbys):
        want = sorted(self.nodes[i].name for i in standbys)
        lan_wait(lambda: self.nodes[primary].sql(
            "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'"
            " ORDER BY 1").split() == want, f"{want} to stream")


def in_recovery(node):
    done = node.run("psql", "-XAtq", "-p", str(lan.PORT), "-c", "SELECT pg_is_in_recovery()",
                    user="postgres", check=False)
    return done.stdout.strip()


def has_table(node, name):
    done = node.run("psql", "-XAtq", "-p", str(lan.PORT), "-c",
                    f"SELECT count(*) FROM pg_class WHERE relname = '{name}'",
                    user="postgres", check=False)
    return done.stdout.strip() == "1"


def processes_of(program):
    found = []
    for entry in pathlib.Path("/proc").iterdir():
        try:
            if (entry / "cmdline").read_bytes().split(b"\0")[0].decode() == program:
                found.append(int(entry.name))
        except (OSError, ValueError):
            continue
    return found


def check(truth, message):
    if not truth:
        raise AssertionError(message)


def lan_wait(condition, what, seconds=20):
    end = time.monotonic() + seconds
    while not condition():
        check(time.monotonic() < end, f"waited in vain for {what}")
        time.sleep(0.05)


def kill_postmaster(node):
    pid = pathlib.Path(node.path(lan.DATA + "/postmaster.pid")).read_text("utf-8").split()[0]
    node.run("kill", "-9", pid)
    lan_wait(lambda: in_recovery(node) == "", "the server to be gone")


def test_most_advanced_standby_is_promoted(w):
    w.nodes[1].sql("ALTER SYSTEM SET primary_conninfo = ''")
    w.nodes[1].sql("SELECT pg_reload_conf()")
    lan_wait(lambda: w.nodes[1].sql("SELECT count(*) FROM pg_stat_wal_receiver") == "0", "the cut")
    w.nodes[0].sql("CREATE TABLE t AS SELECT generate_series(1, 50000) n")
    lan_wait(lambda: w.nodes[2].sql("SELECT count(*) FROM pg_class WHERE relname = 't'") == "1",
             "the other standby to have it")
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0, on=2)
    check(status == OK, log)
    check(w.primaries() == [2], f"primaries: {w.primaries()}\n{log}")
    check(w.nodes[2].sql("SELECT count(*) FROM t") == "50000", "rows are lost")
    w.expect_streaming(2, [1])
    slots = w.nodes[2].sql("SELECT slot_name FROM pg_replication_slots ORDER BY 1").split()
    check(slots == [w.nodes[0].slot, w.nodes[1].slot], f"slots: {slots}")
    check(w.nodes[2].sql("SHOW primary_conninfo") == "", "the new primary keeps its conninfo")
    lan_wait(lambda: w.nodes[1].sql("SELECT count(*) FROM t") == "50000", "the rows to arrive")


def test_second_failover_soon_after_the_first(w):
    """A standby's control file shows its timeline only after the next restartpoint."""
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == OK and w.primaries() == [1], f"{w.primaries()} {log}")
    w.expect_streaming(1, [2])
    w.nodes[1].sql("CREATE TABLE t AS SELECT generate_series(1, 1000) n")
    lan_wait(lambda: has_table(w.nodes[2], "t"), "the table to arrive")
    told = w.nodes[2].sql("SELECT timeline_id FROM pg_control_checkpoint()")
    check(told == "1", f"the control file tells {told} already: this test proves nothing")
    status, log = w.failover(1, proposed=2, old_primary=1, on=2)
    check(status == OK and w.primaries() == [2], f"{w.primaries()} {log}")
    check("timeline=1" not in log, log)
    check(w.nodes[2].sql("SELECT count(*) FROM t") == "1000", "rows are lost")


def test_called_twice(w):
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == OK and w.primaries() == [1], f"{w.primaries()} {log}")
    status, log = w.failover(0, proposed=2, old_primary=0, on=2)
    check(status == OK and "is primary already" in log, log)
    check(w.primaries() == [1], f"primaries: {w.primaries()}")


def test_standby_lost(w):
    kill_postmaster(w.nodes[2])
    for old_primary in (0, -1):
        status, log = w.failover(2, proposed=0, old_primary=old_primary)
        check(status == OK, log)
    check(w.primaries() == [0], f"primaries: {w.primaries()}")


def test_nobody_is_left(w):
    """Pgpool-II calls all nodes down: it is wrong of a primary that writes, and of standbys that answer."""
    status, log = w.failover(0, proposed=-1, old_primary=0)
    check(status == OK and "calls all nodes down" in log and w.primaries() == [0], log)
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=-1, old_primary=0)
    check(status == OK and len(w.primaries()) == 1 and w.primaries() != [0], f"{w.primaries()} {log}")


def test_planned_with_the_old_primary_alive(w):
    w.nodes[0].sql("CREATE TABLE t AS SELECT generate_series(1, 50000) n")
    status, log = w.failover(0, proposed=2, old_primary=0)
    check(status == OK and w.primaries() == [2], f"{w.primaries()} {log}")
    check(in_recovery(w.nodes[0]) == "", "the old primary still runs")
    check(w.nodes[2].sql("SELECT count(*) FROM t") == "50000", "rows are lost")
    w.expect_streaming(2, [1])


def test_an_end_proves_once(w):
    """Another standby has reached the old primary's last position, and cannot know of its successor."""
    for word, way in (("input", "saddr"), ("output", "daddr")):
        w.nodes[1].run("nft", f"add table ip t; add chain ip t {word} {{ type filter hook {word} "
                       f"priority 0; }}; add rule ip t {word} ip {way} {w.nodes[2].address} drop")
    try:
        status, log = w.failover(0, proposed=1, old_primary=0)
    finally:
        w.nodes[1].run("nft", "flush ruleset")
    check(status == OK and w.primaries() == [1] and "shut down cleanly" in log, f"{status} {log}")
    lan.call("ip", "link", "set", w.nodes[1].link, "down")
    status, log = w.failover(0, proposed=2, old_primary=0, on=2)
    check(status == REFUSED and "1 of 2 standbys answered" in log, f"{status} {log}")
    check(w.primaries() == [1], f"two primaries: {w.primaries()}")


@contextlib.contextmanager
def may_write_alone(w):
    """The second node assumes that a primary goes on without standbys."""
    description = pathlib.Path(w.nodes[1].path("/etc/pgmahout/cluster.json"))
    before = description.read_text("utf-8")
    description.write_text(before.replace('"required"', '"preferred"'), "utf-8")
    try:
        yield
    finally:
        description.write_text(before, "utf-8")


def fail_over_unheard_primary(w):
    """It cannot be fenced, and its server is unreachable until the failover waits or ends."""
    old = w.nodes[0].address
    for node in w.nodes[1:]:
        node.run("nft", "add table ip t; add chain ip t o { type filter hook output priority 0; }; "
                 f"add rule ip t o ip daddr {old} tcp dport {lan.PORT} drop; "
                 f"add rule ip t o ip daddr {old} tcp dport {lan.SSH_PORT} reject with tcp reset")
    try:
        run = w.start_failover(0, proposed=1, on=1)
        before = list(itertools.takewhile(lambda line: "waiting" not in line, run.stderr))
    finally:
        for node in w.nodes[1:]:
            node.run("nft", "flush ruleset")
    log = "".join(before) + run.communicate(timeout=60)[1]
    return run.returncode, log


def test_unheard_primary_confirms_nothing(w):
    """No guard stops it here, and it has lost its standbys."""
    status, log = fail_over_unheard_primary(w)
    check(status == OK, f"{status} {log}")
    w.expect_streaming(1, [2])
    write = w.nodes[0].run("timeout", "3", "psql", "-X", "-p", str(lan.PORT), "-c", "CREATE TABLE late ()",
                           user="postgres", check=False)
    waits = w.nodes[0].sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
    check(write.returncode != 0 and waits != "0", f"the old primary says {write.stdout}{write.stderr}")


def test_primary_that_is_back_after_the_wait(w):
    """Nothing has stopped it."""
    with may_write_alone(w):
        status, log = fail_over_unheard_primary(w)
    check(status == REFUSED and "still accepts writes" in log, f"{status} {log}")
    check(w.primaries() == [0], f"two primaries: {w.primaries()} {log}")
    w.expect_streaming(0, [1, 2])


def test_old_primary_that_cannot_be_stopped(w):
    w.nodes[0].run("mv", lan.AGENT, lan.AGENT + ".away")
    try:
        status, log = w.failover(0, proposed=1, old_primary=0)
    finally:
        w.nodes[0].run("mv", lan.AGENT + ".away", lan.AGENT)
    check(status == REFUSED and w.primaries() == [0], f"{status} {w.primaries()} {log}")


def test_primary_host_gone(w):
    lan.call("ip", "link", "set", w.nodes[0].link, "down")
    began = time.monotonic()
    with may_write_alone(w):
        status, log = w.failover(0, proposed=1, old_primary=0)
    took = time.monotonic() - began
    check(status == OK and in_recovery(w.nodes[1]) == "f", log)
    # Long enough for a guard there to have stopped it.
    check(took > 5, f"it took {took:.1f} s\n{log}")
    w.expect_streaming(1, [2])


def test_witness(w):
    """A standby still hears the primary: it lives, whatever we and Pgpool-II think."""
    for word in ("input", "output"):
        w.nodes[1].run("nft", f"add table ip t; add chain ip t {word} {{ type filter hook {word} "
                       f"priority 0; }}; add rule ip t {word} ip {'saddr' if word == 'input' else 'daddr'}"
                       f" {w.nodes[0].address} drop")
    try:
        status, log = w.failover(0, proposed=1, old_primary=0)
    finally:
        w.nodes[1].run("nft", "flush ruleset")
    check(status == REFUSED and "still hears" in log, f"{status} {log}")
    check(w.primaries() == [0], f"{w.primaries()} {log}")


def test_not_proven(w):
    """The other standby is gone too, and it alone may have the last commits."""
    kill_postmaster(w.nodes[2])
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == REFUSED and "1 of 2 standbys answered" in log and "preferred" in log,
          f"{status} {log}")
    check(w.primaries() == [0] and not w.fenced(0), f"not let back: {w.primaries()} {log}")
    check(w.nodes[1].sql("SHOW primary_conninfo").find(w.nodes[0].address) >= 0, "left frozen")
    w.expect_streaming(0, [1])
    w.nodes[2].start_server()
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == OK and w.primaries() == [1], f"{status} {w.primaries()} {log}")
    w.expect_streaming(1, [2])


def test_released_fence_is_left_to_the_gate(w):
    """It was fenced before the refused failover, so an earlier failover may have replaced it."""
    kill_postmaster(w.nodes[0])
    check(w.nodes[0].agent("fence", mode="immediate", reason="a test", **{"for": "test"})[0] == "result", "fence")
    lan.call("ip", "link", "set", w.nodes[2].link, "down")
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == REFUSED, f"{status} {log}")
    fence = json.loads(pathlib.Path(w.nodes[0].path("/var/lib/pgmahout/fence.json")).read_text("utf-8"))
    check(fence["released"] and w.primaries() == [], f"{fence} {w.primaries()} {log}")
    lan.call("ip", "link", "set", w.nodes[2].link, "up")
    w.nodes[0].start_server()
    check(w.primaries() == [0] and not w.fenced(0), f"{w.primaries()}")
    w.expect_streaming(0, [1, 2])


def test_fence_and_certificate(w):
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0, on=2)
    check(status == OK, log)
    fence = json.loads(pathlib.Path(w.nodes[0].path("/var/lib/pgmahout/fence.json")).read_text("utf-8"))
    certificate = w.journal(2)[-1]
    check(certificate["certificate"] == "failover" and certificate["loss"] == "none"
          and certificate["to"] == w.nodes[1].name and certificate["id"] == fence["operation"],
          f"{certificate} {fence}")
    check(w.nodes[1].sql("SHOW synchronous_standby_names")
          == f'ANY 1 ("{w.nodes[0].name}", "{w.nodes[2].name}")', "the names")
    done = w.nodes[0].run("/usr/bin/systemctl", "start", lan.UNIT, check=False)
    check(done.returncode != 0 and in_recovery(w.nodes[0]) == "", "the fence let it start")
    # Started without the gate, it still does not become a second primary.
    w.nodes[0].run("pg_ctlcluster", "--skip-systemctl-redirect", str(lan.MAJOR), "main", "start")
    check(in_recovery(w.nodes[0]) == "t", "the old primary came back as one")


def test_gate_opens_for_a_crashed_primary(w):
    kill_postmaster(w.nodes[0])
    w.nodes[0].start_server()
    check(w.primaries() == [0], f"{w.primaries()}")
    w.expect_streaming(0, [1, 2])


def test_gate_keeps_a_replaced_primary_down(w):
    """It lost power, and another node was promoted without its knowledge."""
    lan.call("ip", "link", "set", w.nodes[0].link, "down")
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == OK, log)
    done = w.nodes[0].run("/usr/bin/systemctl", "start", lan.UNIT, check=False, timeout=90)
    check(done.returncode != 0, "it started alone")
    check(not w.nodes[0].exists("/var/lib/pgmahout/fence.json"), "fenced by nobody's word")
    lan.call("ip", "link", "set", w.nodes[0].link, "up")
    done = w.nodes[0].run("/usr/bin/systemctl", "start", lan.UNIT, check=False)
    said = w.nodes[0].run("cat", "/tmp/gate.log").stdout
    check(done.returncode != 0 and "is primary" in said, said)
    fence = json.loads(pathlib.Path(w.nodes[0].path("/var/lib/pgmahout/fence.json")).read_text("utf-8"))
    check(w.nodes[1].name in fence["reason"], f"{fence}")
    check(w.primaries() == [1], f"{w.primaries()}")


def test_gate_heeds_what_a_stopped_standby_has(w):
    """The new primary is unreachable, and its standby's control file shows the old timeline."""
    lan.call("ip", "link", "set", w.nodes[0].link, "down")
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == OK, log)
    w.expect_streaming(1, [2])
    w.nodes[1].sql("CREATE TABLE t AS SELECT generate_series(1, 1000) n")
    lan_wait(lambda: has_table(w.nodes[2], "t"), "the table to arrive")
    told = w.nodes[2].sql("SELECT timeline_id FROM pg_control_checkpoint()")
    check(told == "1", f"the control file tells {told} already: this test proves nothing")
    kill_postmaster(w.nodes[2])
    lan.call("ip", "link", "set", w.nodes[1].link, "down")
    lan.call("ip", "link", "set", w.nodes[0].link, "up")
    done = w.nodes[0].run("/usr/bin/systemctl", "start", lan.UNIT, check=False)
    said = w.nodes[0].run("cat", "/tmp/gate.log").stdout
    check(done.returncode != 0 and "is on timeline 2" in said, said)


def test_two_leaders_at_once(w):
    kill_postmaster(w.nodes[0])
    both = [w.start_failover(0, proposed=on, on=on) for on in (1, 2)]
    logs = [process.communicate(timeout=90)[1] for process in both]
    statuses = [process.returncode for process in both]
    check(len(w.primaries()) == 1, f"primaries: {w.primaries()}\n" + "\n".join(logs))
    check(OK in statuses and set(statuses) <= {OK, REFUSED}, f"{statuses} {logs}")
    w.expect_streaming(w.primaries()[0], [i for i in (1, 2) if i not in w.primaries()])


@pytest.mark.parametrize("step", ("", "freeze", "fence", "synchronous", "promote", "repoint"))
def test_killed_after_each_step_and_run_again(w, step):
    journal = pathlib.Path(w.nodes[2].path("/var/lib/pgmahout/journal.jsonl"))
    kill_postmaster(w.nodes[0])
    process = w.start_failover(0, proposed=1, on=2)
    end = time.monotonic() + 60
    while step and not (journal.exists() and f'"step":"{step}"' in journal.read_text("utf-8")):
        check(time.monotonic() < end, f"it never came to {step}")
        time.sleep(0.001)
    process.kill()
    process.communicate()
    status, log = w.failover(0, proposed=2, old_primary=0, on=1)
    primaries = w.primaries()
    check(status == OK and len(primaries) == 1, f"{status} {primaries} {log}")
    # follow_primary repoints a standby that was cut off after the promotion.
    other = 3 - primaries[0]
    w.follow(other, primaries[0], on=1)
    w.expect_streaming(primaries[0], [other])


def test_candidate_dies(w):
    """The standby with more WAL dies during the election. The other lacks that WAL, and is not promoted.
    The old primary has it, and may start again."""
    w.nodes[1].sql("ALTER SYSTEM SET primary_conninfo = ''")
    w.nodes[1].sql("SELECT pg_reload_conf()")
    lan_wait(lambda: w.nodes[1].sql("SELECT count(*) FROM pg_stat_wal_receiver") == "0", "the cut")
    w.nodes[0].sql("CREATE TABLE t AS SELECT generate_series(1, 1000) n")
    kill_postmaster(w.nodes[0])
    kill_postmaster(w.nodes[2])
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == REFUSED and w.primaries() == [0], f"{status} {w.primaries()} {log}")
    check(has_table(w.nodes[0], "t") and not w.fenced(0), "what clients were told is not there")


def test_follow_primary(w):
    w.lose_commits()
    status, log = w.follow(2, 1)
    check(status == INCOMPLETE and "streams from" in log and "attach" in log, f"{status} {log}")
    check('"action":"repoint"' in log, log)
    w.expect_rejoined(2, 1)
    status, log = w.follow(0, 1)
    check(status == OK and "its guard" in log, f"{status} {log}")
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "rewind", f"{kind} {answer}")
    w.expect_rejoined(0, 1)
    check(w.lost(0)[-1]["transactions"] > 0, f"{w.lost(0)}")


def test_follow_primary_of_a_dark_host(w):
    w.nodes[1].sql("SELECT pg_promote()")
    lan.call("ip", "link", "set", w.nodes[0].link, "down")
    began = time.monotonic()
    status, log = w.follow(0, 1)
    took = time.monotonic() - began
    check(status == OK and "its guard" in log and took < 3, f"{status} after {took:.1f} s: {log}")
    lan.call("ip", "link", "set", w.nodes[0].link, "up")
    status, log = w.follow(0, 2)
    check(status == REFUSED and "in recovery" in log, f"{status} {log}")


def test_diverged_standby_is_rewound(w):
    w.nodes[1].sql("SELECT pg_promote()")
    w.nodes[1].sql("SET synchronous_commit = local; CREATE TABLE mine (n int)")
    w.nodes[0].sql("CREATE TABLE lost AS SELECT generate_series(1, 10000) n")
    lan_wait(lambda: has_table(w.nodes[2], "lost"), "the rows to arrive")
    kind, answer = w.rejoin(2, 1)
    check(kind == "result" and answer["action"] == "rewind" and answer["lost_transactions"] == 1,
          f"{kind} {answer}")
    w.expect_rejoined(2, 1)
    # The old primary still runs, unfenced.
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "rewind", f"{kind} {answer}")
    w.expect_rejoined(0, 1)
    check(w.primaries() == [1], f"{w.primaries()}")


def test_killed_primary_is_rewound(w):
    w.nodes[0].sql("CREATE TABLE kept AS SELECT generate_series(1, 1000) n")
    w.cut_standbys_off()
    w.nodes[0].sql("SET synchronous_commit = local; CREATE TABLE lost AS SELECT 1 AS n")
    for _ in range(2):
        w.nodes[0].sql("SET synchronous_commit = local; INSERT INTO lost VALUES (2)")
    kill_postmaster(w.nodes[0])
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == OK and w.primaries() == [1] and w.fenced(0), log)
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "rewind" and answer["lost_transactions"] == 3
          and answer["lost_bytes"] > 100, f"{kind} {answer}")
    w.expect_rejoined(0, 1)
    check(w.nodes[0].sql("SELECT count(*) FROM kept") == "1000", "rows are lost")
    lost = w.lost(0)
    check(len(lost) == 1 and lost[0]["transactions"] == 3
          and lost[0]["bytes"] == answer["lost_bytes"], f"{lost}")
    (name, files), = w.kept(0).items()
    check(name.endswith("-timeline1") and lost[0]["kept"].endswith(name), f"{name} {lost}")
    dumped = w.nodes[0].run(f"{lan.BIN}/pg_waldump", "-p", lost[0]["kept"], "-t", "1", "-s",
                            lost[0]["from"], "-r", "Transaction", check=False).stdout
    check(dumped.count("COMMIT") == 3, f"{files}: {dumped}")
    conf = pathlib.Path(w.nodes[0].path(lan.DATA + "/postgresql.auto.conf")).read_text("utf-8")
    check(conf.count("primary_conninfo") == 1 and f"host=''{w.nodes[1].address}''" in conf, conf)
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "nothing", f"second run: {kind} {answer}")


def test_rewound_node_opens_beside_an_idle_primary(w):
    """As at night after archive_timeout: the primary's next record would be the first of a file."""
    w.lose_commits()
    primary = w.nodes[1]
    primary.sql("ALTER SYSTEM SET autovacuum = off")
    primary.sql("SELECT pg_reload_conf()")
    # It would write a record of its own within 15 s, because this switch is made by hand.
    writer = primary.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'background writer'")
    primary.sql("CHECKPOINT")
    primary.run("kill", "-STOP", writer)
    try:
        primary.sql("SELECT pg_switch_wal()")
        kind, answer = w.rejoin(0, 1)
        control = w.nodes[0].run(f"{lan.BIN}/pg_controldata", lan.DATA).stdout
        check(kind == "result" and answer["action"] == "rewind", f"{kind} {answer}\n{control}")
        lan_wait(lambda: in_recovery(w.nodes[0]) == "t", "the server to open")
    finally:
        primary.run("kill", "-CONT", writer)


def test_stopped_primary_loses_nothing(w):
    w.nodes[0].sql("CREATE TABLE kept AS SELECT generate_series(1, 1000) n")
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == OK and w.primaries() == [1], log)
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "start" and answer["lost_bytes"] == 0
          and answer["lost_transactions"] == 0, f"{kind} {answer}")
    w.expect_rejoined(0, 1)
    check(w.kept(0) == {} and w.lost(0) == [], f"{w.kept(0)} {w.lost(0)}")


def test_primary_stopped_while_a_standby_is_away(w):
    """How to leave a primary when a silent node prevents a switchover."""
    kill_postmaster(w.nodes[2])
    w.nodes[0].run("/usr/bin/systemctl", "stop", lan.UNIT)
    status, log = w.failover(0, proposed=1, old_primary=0)
    check(status == OK and w.primaries() == [1] and "shut down cleanly" in log, f"{status} {log}")


def test_promotion_without_a_checkpoint(w):
    """The new primary's control file still shows the old timeline."""
    w.nodes[0].sql("CREATE TABLE wide AS SELECT n, repeat('x', 900) t FROM generate_series(1, 40000) n")
    w.lose_commits()
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "rewind", f"{kind} {answer}")
    w.expect_rejoined(0, 1)


def test_stopped_standby_and_unused_copy_are_started(w):
    w.nodes[2].run("/usr/bin/systemctl", "stop", lan.UNIT)
    kind, answer = w.rejoin(2, 0)
    check(kind == "result" and answer["action"] == "start", f"{kind} {answer}")
    w.expect_rejoined(2, 0)
    w.nodes[2].agent("stop")
    kind, answer, _ = w.nodes[2].agent("clone", primary=w.nodes[0].name, replace=True)
    check(kind == "result", f"{kind} {answer}")
    kind, answer = w.rejoin(2, 0)
    check(kind == "result" and answer["action"] == "start", f"{kind} {answer}")
    w.expect_rejoined(2, 0)
    w.nodes[2].agent("stop")
    w.nodes[2].run("rm", "-rf", lan.DATA)
    kind, answer = w.rejoin(2, 0)
    check(kind == "result" and answer["action"] == "clone", f"{kind} {answer}")
    w.expect_rejoined(2, 0)


def test_standby_whose_wal_is_gone_is_copied(w):
    w.nodes[2].agent("stop")
    w.nodes[0].sql(f"SELECT pg_drop_replication_slot('{w.nodes[2].slot}')")
    for _ in range(3):
        w.nodes[0].sql("CREATE TABLE IF NOT EXISTS kept (n int)")
        w.nodes[0].sql("INSERT INTO kept VALUES (1)")
        w.nodes[0].sql("SELECT pg_switch_wal()")
    lan_wait(lambda: w.nodes[1].sql("SELECT count(*) FROM kept") == "3", "the other to have it")
    w.nodes[0].sql("CHECKPOINT")
    kind, answer = w.rejoin(2, 0)
    check(kind == "result" and answer["action"] == "clone" and "WAL" in answer["reason"],
          f"{kind} {answer}")
    w.expect_rejoined(2, 0)


def test_without_checksums_it_is_copied(w):
    w.lose_commits()
    w.nodes[0].run("rm", "-f", lan.DATA + "/postmaster.pid")
    # pg_checksums wants a clean shutdown; the gate would not let it up any more.
    w.nodes[0].run("pg_ctlcluster", "--skip-systemctl-redirect", str(lan.MAJOR), "main", "start")
    w.nodes[0].run("/usr/bin/systemctl", "stop", lan.UNIT)
    w.nodes[0].run(f"{lan.BIN}/pg_checksums", "--disable", "-D", lan.DATA, user="postgres")
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "clone" and answer["lost_transactions"] == 2,
          f"{kind} {answer}")
    w.expect_rejoined(0, 1)
    check(len(w.kept(0)) == 1, f"{w.kept(0)}")


def test_rewind_killed_in_the_middle(w):
    actions = set()
    for delay in (None, 0.3, 0.8, 1.3, 2.0):
        w.reset()
        w.lose_commits(rows=30000)
        process = w.nodes[0].start_agent("rejoin", primary=w.nodes[1].name)
        if delay is None:
            lan_wait(lambda: w.nodes[0].exists("/var/lib/pgmahout/rewinding.json"), "the rewind")
        else:
            time.sleep(delay)
        for number in processes_of(lan.AGENT):
            os.kill(number, signal.SIGKILL)
        process.communicate()
        for program in ("pg_rewind", "postgres"):
            lan_wait(lambda: not [p for p in processes_of(f"{lan.BIN}/{program}")
                                  if "--single" in pathlib.Path(f"/proc/{p}/cmdline").read_text()
                                  or program == "pg_rewind"], f"{program} to die with its agent")
        kind, answer = w.rejoin(0, 1)
        check(kind == "result", f"after {delay}: {kind} {answer}")
        check(delay is not None or answer["action"] == "clone", f"{answer}")
        actions.add(answer["action"])
        w.expect_rejoined(0, 1)
        check([lost["transactions"] for lost in w.lost(0)][:1] == [2], f"{delay}: {w.lost(0)}")
    check({"clone", "rewind"} <= actions, f"only {actions} were seen")


def test_caller_who_has_gone(w):
    """A rewind continues when its caller is gone."""
    w.lose_commits(rows=30000)
    process = w.nodes[0].start_agent("rejoin", primary=w.nodes[1].name)
    lan_wait(lambda: w.nodes[0].exists("/var/lib/pgmahout/rewinding.json"), "the rewind")
    process.stdout.close()
    process.stderr.close()
    process.wait(timeout=60)
    w.expect_rejoined(0, 1)
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "nothing", f"{kind} {answer}")


def test_foreign_cluster_is_refused(w):
    third = w.nodes[2]
    third.agent("fence", mode="orderly", reason="test", **{"for": "test"})
    third.run("rm", "-rf", lan.DATA)
    third.run(f"{lan.BIN}/initdb", "-D", lan.DATA, "-N", user="postgres")
    kind, answer = w.rejoin(2, 0)
    check(kind == "error" and answer["kind"] == "refused" and "another cluster" in answer["what"]
          and answer["hint"], f"{kind} {answer}")
    check(w.fenced(2) and in_recovery(third) == "", "it is not fenced any more")


def test_refused_node_stays_fenced(w):
    description = pathlib.Path(w.nodes[0].path("/etc/pgmahout/cluster.json"))
    before = description.read_text("utf-8")
    w.nodes[1].sql("SELECT pg_promote()")
    w.nodes[0].sql("SET synchronous_commit = local; CREATE TABLE lost (n int)")
    try:
        described = json.loads(before)
        described["rejoin"] = "manual"
        description.write_text(json.dumps(described), "utf-8")
        kind, answer = w.rejoin(0, 1)
        check(kind == "error" and answer["kind"] == "refused" and "manual" in answer["what"],
              f"{kind} {answer}")
        check(w.fenced(0) and w.primaries() == [1], f"two primaries: {w.primaries()}")
        kind, answer = w.rejoin(0, 2)
        check(kind == "error" and answer["kind"] == "refused" and w.fenced(0), f"{kind} {answer}")
    finally:
        description.write_text(before, "utf-8")
    check(w.nodes[0].agent("unfence")[1] == {"changed": True} and not w.fenced(0), "unfence")
    check(w.nodes[0].agent("unfence")[1] == {"changed": False}, "unfence again")
    # The newer one is never made a standby of the older one.
    kind, answer = w.rejoin(1, 0)
    check(kind == "error", f"{kind} {answer}")
    kind, answer = w.rejoin(0, 1)
    check(kind == "result" and answer["action"] == "rewind", f"{kind} {answer}")
    w.expect_rejoined(0, 1)


def test_newer_node_is_not_rewound(w):
    w.nodes[1].sql("SELECT pg_promote()")
    kind, answer = w.rejoin(1, 0)
    check(kind == "error" and answer["kind"] == "refused" and "newest" in answer["hint"],
          f"{kind} {answer}")
    check(in_recovery(w.nodes[1]) == "f", "it was stopped")


def test_no_room_for_the_diverged_wal(w):
    first = w.nodes[0]
    first.run("mount", "-t", "tmpfs", "tmpfs", "/var/lib/pgmahout", "-o", "size=8m,mode=777")
    try:
        w.lose_commits()
        kind, answer = w.rejoin(0, 1)
        check(kind == "error" and answer["kind"] == "failed" and "no disk space" in answer["what"]
              and answer["hint"], f"{kind} {answer}")
        check(w.kept(0) == {}, f"{w.kept(0)}")
        first.run("mount", "-o", "remount,size=200m", "/var/lib/pgmahout")
        kind, answer = w.rejoin(0, 1)
        check(kind == "result" and answer["action"] == "rewind", f"{kind} {answer}")
        w.expect_rejoined(0, 1)
    finally:
        first.run("umount", "-l", "/var/lib/pgmahout")


def test_two_nodes_at_once(w):
    w.lose_commits()
    both = [w.nodes[i].start_agent("rejoin", primary=w.nodes[1].name) for i in (0, 2, 0)]
    answers = [lan.answer_of(process)[:2] for process in both]
    for kind, answer in answers:
        check(kind == "result" or "another" in answer["what"], f"{answers}")
    check(answers[1][1]["action"] == "repoint", f"{answers}")
    check("result" in (answers[0][0], answers[2][0]), f"{answers}")
    for node in (0, 2):
        w.expect_rejoined(node, 1)


def refused(answer, words):
    kind, error, _ = answer
    check(kind == "error" and error["kind"] == "refused" and words in error["what"], f"{answer}")


def test_one_of_two_writers_is_held_down(w):
    """A person gives up what one of them has; never the only one that writes."""
    first, second = w.nodes[:2]
    refused(first.agent("hold", reason="odd"), "accepts writes")
    refused(first.agent("hold", reason="odd", beside=first.name), "accepts writes")
    refused(first.agent("hold", reason="odd", beside=second.name), "does not any more")
    second.sql("SELECT pg_promote()")
    second.sql("SET synchronous_commit = local; CREATE TABLE lost (n int)")
    refused(second.agent("hold", reason="odd"), "accepts writes")
    kind, answer, _ = second.agent("hold", reason="odd", beside=first.name)
    check(kind == "result" and w.primaries() == [0], f"{kind} {answer} {w.primaries()}")
    refused(first.agent("hold", reason="odd", beside=second.name), "does not any more")
    check(second.agent("let-go")[0] == "result", "it is not let go")
    kind, answer = w.rejoin(1, 0, by_hand=True)
    check(kind == "result" and answer["lost_transactions"] > 0 and w.kept(1), f"{kind} {answer}")
    w.expect_rejoined(1, 0)


def test_standbys_are_restarted_one_at_a_time(w):
    first, second, third = w.nodes
    refused(first.agent("restart", primary=second.name), "accepts writes")
    second.sql("ALTER SYSTEM SET max_connections = 20")
    refused(second.agent("restart", primary=first.name), "max_connections would be 20")
    second.sql("ALTER SYSTEM RESET max_connections")
    both = [node.start_agent("restart", primary=first.name) for node in (second, third)]
    answers = sorted((lan.answer_of(process) for process in both), key=lambda answer: answer[0])
    refused(answers[0], "another standby is being restarted")
    check(answers[1][0] == "result", f"{answers}")
    w.expect_streaming(0, [1, 2])
    check(third.agent("hold", reason="odd")[0] == "result", "it is not held down")
    refused(third.agent("restart", primary=first.name), "it is fenced: odd")
    refused(second.agent("restart", primary=first.name), "too few other standbys")


def test_escalation(w):
    holder = w.nodes[0]
    holder.run("ip", "addr", "add", "10.97.0.99/24", "dev", "eth0")
    lan.call("ip", "link", "set", w.nodes[2].link, "down")
    began = time.monotonic()
    status, log = w.call("escalation", 1)
    took = time.monotonic() - began
    check(status == OK and took < 4, f"{status} after {took:.1f} s: {log}")
    check("gave it up" in log and "unknown whether" in log, log)
    shown = holder.run("ip", "-o", "addr").stdout
    check("10.97.0.99/" not in shown and holder.address + "/" in shown, shown)
    w.nodes[1].run("ip", "addr", "add", "10.97.0.99/24", "dev", "eth0")
    status, log = w.call("de_escalation", 1)
    check(status == OK and "taken down" in log, f"{status} {log}")
    check("10.97.0.99/" not in w.nodes[1].run("ip", "-o", "addr").stdout, "it is still there")


def test_online_recovery(w):
    first = w.nodes[0]
    arguments = (lan.DATA, w.nodes[1].address, lan.DATA, str(lan.PORT), "1", str(lan.PORT),
                 first.address)
    for _ in range(2):
        status, log = w.call("recovery_1st_stage", 0, *arguments)
        check(status == OK, log)
        check(in_recovery(w.nodes[1]) == "", "it was started too early")
        status, log = w.call("pgpool_remote_start", 0, w.nodes[1].address, lan.DATA)
        check(status == OK, log)
        w.expect_streaming(0, [1, 2])
    status, log = w.call("recovery_1st_stage", 0, lan.DATA, "192.0.2.77", lan.DATA)
    check(status == 2, f"{status} {log}")


def test_forced_command_gives_no_shell(w):
    key = "/var/lib/postgresql/.ssh/id_ed25519_pgmahout"
    done = w.nodes[1].run("ssh", "-p", str(lan.SSH_PORT), "-i", key, "-o", "BatchMode=yes",
                          f"postgres@{w.nodes[0].address}", "id", user="postgres", check=False,
                          input="")
    check("uid=" not in done.stdout and '"error"' in done.stdout, done.stdout + done.stderr)


def closed_ways(w, node=1):
    """The obstacles on that node's routes to the others, by target and method."""
    kind, answer, _ = w.nodes[node].agent("ways")
    check(kind == "result", f"{kind} {answer}")
    return {(way["to"], way["by"]): way["obstacle"] for way in answer["ways"] if way["obstacle"]}


def test_ways_are_tried(w):
    """Each fault blocks only the route to the first node, or from the second; none stops a server."""
    first, second = w.nodes[:2]
    place, sudoers, known = "/var/lib/pgmahout", "/etc/sudoers.d/pgmahout", "/var/lib/postgresql/.ssh/known_hosts"

    def set_passwords(own, spare):
        first.sql(f"SET synchronous_commit = local; ALTER USER pgmahout_node PASSWORD '{own}';"
                  f" ALTER USER postgres PASSWORD '{spare}'")

    faults = (
        ("sudo is taken away", "ssh", "may not run",
         lambda: first.run("mv", sudoers, "/root/sudoers"), lambda: first.run("mv", "/root/sudoers", sudoers)),
        ("no room for a fence", "ssh", "No space left on device",
         lambda: (lan.call("mount", "-t", "tmpfs", "-o", "size=16k,mode=0777", "full", first.path(place)),
                  first.run("sh", "-c", f"cat /dev/zero >{place}/full", check=False)),
         lambda: lan.call("umount", first.path(place))),
        ("sshd lets in root only", "ssh", "not accepted",
         lambda: first.run_sshd("AllowUsers=root"), first.run_sshd),
        ("another host key is pinned", "ssh", "the host key is not the one pinned",
         lambda: second.run("sh", "-c", f"cp {known} /root/known; "
                            f"k=$(ssh-keygen -q -t ed25519 -N '' -f /tmp/k; cut -d' ' -f2 /tmp/k.pub); "
                            f"sed -i \"/{first.address}]/s|[^ ]*$|$k|\" {known}"),
         lambda: second.run("sh", "-c", f"cat /root/known >{known}")),
        ("the passwords of both superusers are others", "sql", "password",
         lambda: set_passwords("another", "another"), lambda: set_passwords("secret", "super secret")))
    check(not closed_ways(w), f"to begin with: {closed_ways(w)}")
    for name, by, said, hurt, heal in faults:
        hurt()
        try:
            found = closed_ways(w)
        finally:
            heal()
        check(said in found.get((first.name, by), "") and all(way[1] == by for way in found), f"{name}: {found}")
        if by == "ssh":
            check(len(found) == 1, f"{name}: {found}")
    lan_wait(lambda: not closed_ways(w), "all ways to be open")
    check(w.primaries() == [0], f"primary: {w.primaries()}")
    left = pathlib.Path(first.path(place)).glob("rehearsal*")
    check(not list(left), "a rehearsal left something")
