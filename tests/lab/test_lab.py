"""Tests of the lab itself.

Each test breaks or builds something with the lab's verbs and looks at the result from the hosts
and from the kernel, not from what the lab says about itself.
"""

from __future__ import annotations

import fcntl
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

LAB = Path(__file__).resolve().parent / "lab"
STATE = Path(os.environ.get("PGMAHOUT_LAB_STATE", "/var/lib/pgmahout-lab"))
ADDRESS = {"postgres1": "10.0.0.181", "postgres2": "10.0.0.182", "postgres3": "10.0.0.183"}
VARIABLES = "{pgmahout_network: 10.0.0.0/24, pgmahout_vip: 10.0.0.180}"
os.environ.pop("PGMAHOUT_LAB", None)
WORK = tempfile.TemporaryDirectory(prefix="labtest-")
TIMEOUT = 200

# One ICMP echo; prints the round trip in milliseconds, exit code 1 when none comes within 1 s.
PING = """
import os, select, socket, struct, sys, time
def checksum(data):
    total = sum(struct.unpack('!%dH' % (len(data) // 2), data))
    total = (total & 0xffff) + (total >> 16)
    return ~(total + (total >> 16)) & 0xffff
s = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP)
mark = os.getpid() & 0xffff
head = lambda check: struct.pack('!BBHHH', 8, 0, check, mark, 1)
begun = time.monotonic()
s.sendto(head(checksum(head(0))), (sys.argv[1], 0))
while time.monotonic() < begun + 1:
    if select.select([s], [], [], 0.1)[0]:
        reply = s.recv(2048)[20:]
        if reply[0] == 0 and reply[4:6] == struct.pack('!H', mark):
            print((time.monotonic() - begun) * 1000)
            sys.exit(0)
sys.exit(1)
"""

# Connect to ADDRESS PORT; prints how that ended.
CONNECT = """
import socket, sys
try:
    socket.create_connection((sys.argv[1], int(sys.argv[2])), timeout=float(sys.argv[3]))
    print('connected')
except TimeoutError:
    print('silence')
except ConnectionRefusedError:
    print('refused')
except OSError as error:
    print('unreachable' if error.errno in (101, 113) else error)
"""

RECEIVE = """
import socket
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
s.bind(('', 9999)); s.settimeout(1.5); print('ready', flush=True)
try:
    print(s.recv(100).decode())
except TimeoutError:
    print('nothing')
"""

SEND = """
import socket, sys, time
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
for _ in range(3):
    s.sendto(b'datagram', (sys.argv[1], 9999)); time.sleep(0.1)
"""


def inventory(name: str, text: str) -> Path:
    """Write a throw-away inventory; its directory's name is the lab's name."""
    path = Path(WORK.name) / name
    path.mkdir(exist_ok=True)
    (path / "hosts.yml").write_text(text, encoding="utf-8")
    return path


def standard(name: str) -> Path:
    """The inventory of three hosts that most tests use."""
    rows = "".join(f"    {host}: {{ansible_host: {address}}}\n"
                   for host, address in ADDRESS.items())
    return inventory(name, f"postgres:\n  hosts:\n{rows}  vars: {VARIABLES}\n")


def lab(*words: str | Path, code: int | None = 0, **more) -> subprocess.CompletedProcess[str]:
    """Run the lab's command and check its exit code (None: any)."""
    argv = [str(LAB), *map(str, words)]
    more.setdefault("stdin", None if "input" in more else subprocess.DEVNULL)
    done = subprocess.run(argv, text=True, capture_output=True, timeout=TIMEOUT, check=False,
                          **more)
    if code is not None and done.returncode != code:
        raise AssertionError(f"{' '.join(argv)}: exit code {done.returncode}, not {code}\n"
                             f"{done.stdout}{done.stderr}")
    return done


class InLab(unittest.TestCase):
    """Tests that share one standing lab of three hosts."""

    name = "labtest-a"

    @classmethod
    def setUpClass(cls) -> None:
        lab("down", "--name", cls.name)
        lab("up", "-i", standard(cls.name))

    @classmethod
    def tearDownClass(cls) -> None:
        lab("down", "--name", cls.name)

    def verb(self, verb: str, *words: str, **more) -> subprocess.CompletedProcess[str]:
        """Run a verb on this lab."""
        return lab(verb, "--name", self.name, *words, **more)

    def inside(self, host: str, *command: str, **more) -> str:
        """Run a command in a host; returns what it prints."""
        return self.verb("exec", host, "--", *command, **more).stdout.strip()

    def ping(self, source: str, target: str) -> float | None:
        """Round trip in ms from a host or the controller, None when there is no answer."""
        command = ["--", "python3", "-c", PING, ADDRESS[target]]
        done = (self.verb("run", *command, code=None) if source == "controller"
                else self.verb("exec", source, *command, code=None))
        return float(done.stdout) if done.returncode == 0 else None

    def quickest_ping(self, source: str, target: str) -> float:
        """The best round trip of a few in ms: other work on the machine makes single ones slow."""
        times = [self.ping(source, target) for _ in range(5)]
        return min(taken for taken in times if taken is not None)

    def reaches(self, source: str, target: str) -> bool:
        """Whether a ping gets through within a few tries (ARP may have to find its way first)."""
        return any(self.ping(source, target) is not None for _ in range(4))

    def datagram_arrives(self, source: str, target: str) -> bool:
        """Whether a UDP datagram gets from one host to another (says nothing of the way back)."""
        argv = [LAB, "exec", "--name", self.name, target, "--", "python3", "-c", RECEIVE]
        with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as receiver:
            assert receiver.stdout
            self.assertEqual(receiver.stdout.readline().strip(), "ready")
            self.inside(source, "python3", "-c", SEND, ADDRESS[target])
            return receiver.stdout.readline().strip() == "datagram"

    def connect(self, target: str, seconds: float = 1.0) -> str:
        """How a TCP connection from the controller to a host's sshd ends."""
        return self.verb("run", "--", "python3", "-c", CONNECT, ADDRESS[target], "22",
                         str(seconds)).stdout.strip()


class TestHosts(InLab):
    """What a standing lab offers."""

    def test_up_again_changes_nothing(self) -> None:
        before = self._identity()
        lab("up", "-i", standard(self.name))
        self.assertEqual(self._identity(), before)

    def _identity(self) -> list[object]:
        files = [STATE / self.name / name for name in ("state.json", "id_ed25519", "known_hosts")]
        spaces = sorted(Path("/run/netns").glob(f"pgmahout:{self.name}:*"))
        boots = [self.inside(host, "cat", "/proc/sys/kernel/random/boot_id") for host in ADDRESS]
        return [*[(path.stat().st_ino, path.stat().st_mtime_ns) for path in files],
                *[path.stat().st_ino for path in spaces], *boots]

    def test_up_with_another_plan_is_refused(self) -> None:
        other = inventory("other", "postgres:\n  hosts:\n    x: {ansible_host: 10.0.0.9}\n"
                          f"  vars: {VARIABLES}\n")
        self.assertIn("down", lab("up", "--name", self.name, "-i", other, code=2).stderr)

    def test_up_boots_what_is_off(self) -> None:
        self.verb("kill", "postgres3")
        self.assertIsNone(self.ping("controller", "postgres3"))
        lab("up", "-i", standard(self.name))
        self.assertTrue(self.reaches("controller", "postgres3"))

    def test_everyone_reaches_everyone(self) -> None:
        for source in ("controller", *ADDRESS):
            for target in ADDRESS:
                self.assertTrue(self.reaches(source, target), f"{source} → {target}")

    def test_ssh_as_user_with_sudo(self) -> None:
        for host in ADDRESS:
            said = self.verb("ssh", host, "--", "id -un; sudo -n id -u; hostname").stdout.split()
            self.assertEqual(said, ["debian", "0", host])

    def test_ssh_refuses_another_hosts_key(self) -> None:
        base = STATE / self.name
        words = ["ssh", "-i", str(base / "id_ed25519"), "-oBatchMode=yes",
                 f"-oUserKnownHostsFile={base}/known_hosts", "-oStrictHostKeyChecking=yes"]
        target = [f"debian@{ADDRESS['postgres2']}", "true"]
        self.verb("run", "--", *words, "-oHostKeyAlias=postgres2", *target)
        done = self.verb("run", "--", *words, "-oHostKeyAlias=postgres3", *target, code=255)
        self.assertIn("Host key verification failed", done.stderr)

    def test_password_login(self) -> None:
        for user, password, code in (("root", "lab", 0), ("debian", "lab", 0),
                                     ("debian", "x", 255)):
            asker = Path(WORK.name) / "askpass"
            asker.write_text(f"#!/bin/sh\necho {password}\n", encoding="ascii")
            asker.chmod(0o700)
            words = ["env", "SSH_ASKPASS_REQUIRE=force", f"SSH_ASKPASS={asker}", "ssh",
                     f"-oUserKnownHostsFile={STATE}/{self.name}/known_hosts",
                     "-oPubkeyAuthentication=no", "-oNumberOfPasswordPrompts=1",
                     f"{user}@{ADDRESS['postgres1']}", "true"]
            self.verb("run", "--", *words, code=code)

    def test_exec_passes_everything_through(self) -> None:
        done = self.verb("exec", "postgres1", "--", "sh", "-c", "cat; echo err >&2; exit 7",
                         input="through", code=7)
        self.assertEqual((done.stdout, done.stderr), ("through", "err\n"))

    def test_exec_ends_with_a_command_that_was_stopped(self) -> None:
        # A shutdown does just this to everything that still runs.
        argv = [LAB, "exec", "--name", self.name, "postgres2", "--", "sh", "-c",
                "echo $$; exec sleep 300"]
        with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as command:
            assert command.stdout
            pid = command.stdout.readline().strip()
            self.inside("postgres2", "sh", "-c",
                        f"kill -STOP {pid}; sleep 0.5; kill -TERM {pid}; kill -CONT {pid}")
            try:
                self.assertEqual(command.wait(20), 128 + signal.SIGTERM)
            finally:
                command.kill()

    def test_exec_kill_hits_the_process_of_the_host(self) -> None:
        argv = [LAB, "exec", "--name", self.name, "postgres2", "--", "sh", "-c",
                "echo $$; exec sleep 300"]
        with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as command:
            assert command.stdout
            pid = command.stdout.readline().strip()
            try:
                self.inside("postgres2", "kill", "-9", pid)
                self.assertEqual(command.wait(20), 128 + signal.SIGKILL)
            finally:
                command.kill()

    def test_exec_has_no_more_rights_than_init(self) -> None:
        init, ours = (self.inside("postgres1", "sed", "-n", "s/^CapBnd://p", f"/proc/{pid}/status")
                      for pid in ("1", "self"))
        self.assertEqual(init, ours)

    def test_hosts_differ(self) -> None:
        for what in ("/etc/machine-id", "/etc/ssh/ssh_host_ed25519_key.pub", "/etc/hostname"):
            seen = {self.inside(host, "cat", what) for host in ADDRESS}
            self.assertEqual(len(seen - {""}), len(ADDRESS), what)

    def test_hosts_are_bare_but_can_install(self) -> None:
        self.assertEqual(self.inside("postgres2", "sh", "-c",
                                     "dpkg -l 'postgresql*' pgpool2 acl 2>/dev/null | grep ^ii",
                                     code=1), "")
        self.inside("postgres2", "sh", "-c", "apt-get update && apt-get install -y acl")
        self.assertIn("acl", self.inside("postgres2", "getfacl", "--version"))
        self.inside("postgres2", "sh", "-c", "apt-get install -y --download-only postgresql-15 "
                    "postgresql-15-pgpool2 pgpool2 chrony nftables ufw firewalld")
        self.inside("postgres2", "touch", "/srv/packages/x", code=1)

    def test_nothing_leads_outside(self) -> None:
        for place in (["run"], ["exec", "postgres1"]):
            done = self.verb(*place, "--", "python3", "-c", CONNECT, "192.0.2.1", "80", "2")
            self.assertEqual(done.stdout.strip(), "unreachable")
            self.assertEqual(self.verb(*place, "--", "ip", "route", "show", "default").stdout, "")

    def test_systemd_journal_sandbox_and_network_rights(self) -> None:
        self.assertEqual(self.inside("postgres1", "systemctl", "is-system-running"), "running")
        self.inside("postgres1", "systemd-run", "--wait", "-q", "-p", "PrivateTmp=yes", "-p",
                    "ProtectSystem=strict", "-p", "PrivateDevices=yes", "-p",
                    "NoNewPrivileges=yes", "logger", "heard-by-journald")
        self.assertIn("heard-by-journald", self.inside("postgres1", "journalctl", "-b"))
        self.inside("postgres1", "sysctl", "-qw", "net.ipv4.ip_nonlocal_bind=0")
        self.inside("postgres1", "ip", "addr", "add", "10.0.0.180/24", "dev", "eth0")
        ADDRESS["vip"] = "10.0.0.180"
        try:
            self.assertTrue(self.reaches("postgres2", "vip"))
        finally:
            del ADDRESS["vip"]
            self.inside("postgres1", "ip", "addr", "del", "10.0.0.180/24", "dev", "eth0")

    def test_status(self) -> None:
        report = json.loads(self.verb("status", "--json").stdout)[self.name]
        self.assertEqual([(row["name"], row["address"], row["state"]) for row in report["hosts"]],
                         [(name, address, "on") for name, address in ADDRESS.items()])
        self.assertNotIn(report["controller"], [*ADDRESS.values(), "10.0.0.180"])

    def test_second_command_waits_for_the_lock(self) -> None:
        with open(f"/run/lock/pgmahout-lab:{self.name}.lock", "r+", encoding="ascii") as handle:
            fcntl.flock(handle, fcntl.LOCK_EX)
            argv = [LAB, "heal", "--name", self.name]
            with subprocess.Popen(argv, stderr=subprocess.PIPE, text=True) as waiter:
                self.assertRaises(subprocess.TimeoutExpired, waiter.wait, 1)
                fcntl.flock(handle, fcntl.LOCK_UN)
                self.assertEqual(waiter.wait(20), 0)


class TestFaults(InLab):
    """What the lab can do to its hosts."""

    def tearDown(self) -> None:
        self.verb("heal")

    def test_partition_whole_host(self) -> None:
        self.verb("partition", "postgres1")
        for pair in (("postgres2", "postgres1"), ("postgres1", "postgres2"),
                     ("controller", "postgres1")):
            self.assertIsNone(self.ping(*pair), pair)
        self.assertTrue(self.reaches("postgres2", "postgres3"))
        self.assertIn("postgres1", self.inside("postgres1", "hostname"))
        self.verb("heal", "postgres1")
        self.assertTrue(self.reaches("postgres2", "postgres1"))

    def test_partition_between_two(self) -> None:
        self.verb("partition", "postgres1", "--from", "postgres2")
        self.assertIsNone(self.ping("postgres1", "postgres2"))
        self.assertIsNone(self.ping("postgres2", "postgres1"))
        self.assertTrue(self.reaches("postgres1", "postgres3"))
        self.assertTrue(self.reaches("controller", "postgres1"))
        self.verb("heal")
        self.assertTrue(self.reaches("postgres1", "postgres2"))

    def _fix_neighbours(self, *pair: str) -> None:
        # ARP needs both ways, and its caches would run out in the middle of the test.
        for host, other in (pair, pair[::-1]):
            mac = self.inside(other, "cat", "/sys/class/net/eth0/address")
            self.inside(host, "ip", "neigh", "replace", ADDRESS[other], "lladdr", mac, "nud",
                        "permanent", "dev", "eth0")

    def test_partition_one_way(self) -> None:
        self._fix_neighbours("postgres1", "postgres2")
        for option, words in (("--in", []), ("--out", []), ("--in", ["--from", "postgres2"]),
                              ("--out", ["--from", "postgres2"])):
            with self.subTest(option=option, words=words):
                self.verb("partition", "postgres1", *words, option)
                into = self.datagram_arrives("postgres2", "postgres1")
                out = self.datagram_arrives("postgres1", "postgres2")
                self.assertEqual((into, out), (option == "--out", option == "--in"))
                self.verb("heal")

    def test_partition_from_controller(self) -> None:
        self.verb("partition", "controller", "--from", "postgres1")
        self.assertIsNone(self.ping("controller", "postgres1"))
        self.assertTrue(self.reaches("controller", "postgres2"))
        self.assertTrue(self.reaches("postgres2", "postgres1"))

    def test_netem_delay_and_bulk(self) -> None:
        self.verb("netem", "postgres1", "--delay", "40", "--jitter", "1")
        slow = self.quickest_ping("controller", "postgres1")
        self.assertTrue(77 <= slow < 300, slow)
        data = "0123456789abcde\n" * (1 << 18)
        counted = self.verb("ssh", "postgres1", "--", "md5sum; wc -c </dev/null", input=data)
        wanted = subprocess.run(["md5sum"], input=data, text=True, capture_output=True, check=True)
        self.assertEqual(counted.stdout.split()[0], wanted.stdout.split()[0])
        self.verb("partition", "postgres1")
        self.assertIsNone(self.ping("controller", "postgres1"))
        self.verb("heal")
        self.verb("netem", "postgres1")
        self.assertLess(self.quickest_ping("controller", "postgres1"), 40)

    def test_netem_loss(self) -> None:
        self.verb("netem", "postgres2", "--loss", "100")
        self.assertIsNone(self.ping("controller", "postgres2"))
        self.assertTrue(self.reaches("controller", "postgres3"))
        self.verb("netem", "postgres2")
        self.assertTrue(self.reaches("controller", "postgres2"))

    def test_pause_and_resume(self) -> None:
        ticker = "i=0; while :; do i=$((i+1)); echo $i >/run/ticks; sleep 0.05; done"
        self.inside("postgres3", "systemd-run", "-q", "--unit=ticker", "sh", "-c", ticker)
        ticks = Path(f"/proc/{self._init('postgres3')}/root/run/ticks")
        deadline = time.monotonic() + 10
        while not ticks.exists():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        self.assertTrue(self._counts(ticks))
        self.verb("pause", "postgres3")
        self.assertFalse(self._counts(ticks))
        self.assertEqual(self.connect("postgres3"), "silence")
        self.assertIn("paused", self.verb("exec", "postgres3", "--", "true", code=2).stderr)
        self.verb("resume", "postgres3")
        self.assertTrue(self._counts(ticks))
        self.assertEqual(self.connect("postgres3"), "connected")
        self.inside("postgres3", "systemctl", "stop", "ticker")

    def _init(self, host: str) -> str:
        pattern = f"^systemd-nspawn .*directory={STATE}/{self.name}/hosts/{host}/"
        found = subprocess.run(["pgrep", "-f", pattern], text=True, capture_output=True,
                               check=True).stdout.split()
        return Path(f"/proc/{found[0]}/task/{found[0]}/children").read_text().split()[0]

    def _counts(self, ticks: Path) -> bool:
        time.sleep(0.2)
        before = ticks.read_text()
        time.sleep(0.5)
        return ticks.read_text() != before

    def test_power_loss_is_silent(self) -> None:
        self.inside("postgres1", "sh", "-c", "echo kept >/var/lib/kept; sync")
        boot = self.inside("postgres1", "cat", "/proc/sys/kernel/random/boot_id")
        watcher = (f"import socket; s=socket.create_connection(('{ADDRESS['postgres1']}', 22)); "
                   "s.recv(100); s.settimeout(5); print('ready', flush=True)\n"
                   "try: print('got', s.recv(100))\n"
                   "except TimeoutError: print('silence')\n"
                   "except OSError as error: print(error)")
        argv = [LAB, "run", "--name", self.name, "--", "python3", "-c", watcher]
        with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as peer:
            assert peer.stdout
            self.assertEqual(peer.stdout.readline().strip(), "ready")
            self.verb("kill", "postgres1")
            self.assertIn(self.connect("postgres1", 2), ("silence", "unreachable"))
            self.assertEqual(peer.stdout.readline().strip(), "silence")
        self.assertIn("off", self.verb("exec", "postgres1", "--", "true", code=2).stderr)
        self.verb("boot", "postgres1")
        self.assertEqual(self.inside("postgres1", "cat", "/var/lib/kept"), "kept")
        self.assertNotEqual(self.inside("postgres1", "cat", "/proc/sys/kernel/random/boot_id"),
                            boot)
        self.verb("ssh", "postgres1", "--", "true")

    def test_partition_outlives_a_reboot(self) -> None:
        self.verb("partition", "postgres2", "--from", "postgres1")
        self.verb("kill", "postgres2")
        self.verb("boot", "postgres2")
        self.assertIsNone(self.ping("postgres1", "postgres2"))
        self.verb("heal")
        self.assertTrue(self.reaches("postgres1", "postgres2"))

    def test_disk_full(self) -> None:
        write = ["sh", "-c", "echo full >/var/tmp/probe && cat /var/tmp/probe"]
        self.verb("diskfull", "postgres2", "/var")
        try:
            text = self.verb("exec", "postgres2", "--", "dd", "if=/dev/zero", "of=/var/tmp/probe",
                             "bs=4096", "count=1", code=1).stderr
            self.assertIn("No space left on device", text)
            self.assertEqual(self.inside("postgres3", *write), "full")
        finally:
            self.verb("diskfree", "postgres2")
        self.assertEqual(self.inside("postgres2", *write), "full")
        self.assertIn("not on the host's disk",
                      self.verb("diskfull", "postgres2", "/dev/shm", code=2).stderr)

    def test_disk_stays_full(self) -> None:
        write = "dd if=/dev/zero of=/var/tmp/probe bs=1M count=8 conv=fsync"
        self.inside("postgres2", "fallocate", "-l", "256M", "/var/tmp/room")
        self.verb("diskfull", "postgres2", "/var", "--for-good")
        try:
            text = self.verb("exec", "postgres2", "--", "sh", "-c",
                             f"rm /var/tmp/room; sync -f /var/tmp; {write}", code=1).stderr
            self.assertIn("No space left on device", text)
        finally:
            self.verb("diskfree", "postgres2")
        self.inside("postgres2", "sh", "-c", write)

    def test_disk_hangs(self) -> None:
        self.verb("diskhang", "postgres2")
        try:
            self.inside("postgres2", "systemd-run", "--quiet", "touch", "/var/tmp/woken", "/run/woken")
            time.sleep(1)
            self.assertEqual(self.inside("postgres2", "find", "/run", "-name", "woken"), "")
            self.assertTrue(self.reaches("postgres1", "postgres2"))
            self.assertIn("disk hangs", self.verb("status").stdout)
        finally:
            self.verb("diskwake", "postgres2")
        self.inside("postgres2", "timeout", "20", "sh", "-c", "until [ -e /run/woken ]; do sleep 0.1; done")
        self.verb("diskhang", "postgres2")
        self.verb("kill", "postgres2")
        self.verb("boot", "postgres2")
        self.inside("postgres2", "rm", "/var/tmp/woken")

    def test_reboot_and_poweroff_from_inside(self) -> None:
        boot = ["cat", "/proc/sys/kernel/random/boot_id"]
        before = self.inside("postgres3", *boot)
        self.verb("exec", "postgres3", "--", "systemctl", "reboot", code=None)
        deadline = time.monotonic() + 100
        while self.verb("exec", "postgres3", "--", *boot, code=None).stdout.strip() in ("", before):
            self.assertLess(time.monotonic(), deadline, "no reboot")
            time.sleep(0.3)
        self.verb("exec", "postgres3", "--", "systemctl", "poweroff", code=None)
        while " off " not in self.verb("status").stdout.splitlines()[3]:
            self.assertLess(time.monotonic(), deadline, "no poweroff")
            time.sleep(0.2)
        self.verb("boot", "postgres3")
        self.assertEqual(self.connect("postgres3"), "connected")

    def test_snapshot_and_restore(self) -> None:
        self.inside("postgres1", "sh", "-c", "echo old | tee /root/kept /srv/shared/kept; mkdir /root/gone")
        self.verb("snapshot", "first")
        self.inside("postgres1", "sh", "-c", "rm -r /root/gone; echo new | tee /root/kept /srv/shared/kept /x /srv/shared/x")
        self.verb("partition", "postgres1")
        self.verb("restore", "first")
        self.assertEqual(self.inside("postgres1", "cat", "/root/kept", "/srv/shared/kept"), "old\nold")
        self.inside("postgres1", "test", "-e", "/srv/shared/x", code=1)
        self.inside("postgres1", "test", "-d", "/root/gone")
        self.inside("postgres1", "test", "-e", "/x", code=1)
        self.assertTrue(self.reaches("controller", "postgres1"))
        self.verb("ssh", "postgres1", "--", "true")
        self.assertIn("first", self.verb("restore", "second", code=2).stderr)


class TestTwoLabs(unittest.TestCase):
    """Labs do not see each other."""

    def test_same_addresses_side_by_side(self) -> None:
        names = ("labtest-b", "labtest-c")
        try:
            for name in names:
                lab("up", "-i", standard(name))
            ids = {lab("exec", "--name", name, "postgres1", "--", "cat", "/etc/machine-id").stdout
                   for name in names}
            self.assertEqual(len(ids), 2)
            lab("kill", "--name", names[0], "postgres1", "postgres2")
            for host in ADDRESS:
                lab("ssh", "--name", names[1], host, "--", "true")
            lab("down", "--name", names[0])
            self.assertEqual(remains(names[0]), [])
            for host in ADDRESS:
                lab("ssh", "--name", names[1], host, "--", "true")
        finally:
            for name in names:
                lab("down", "--name", name)

    def test_ipv6_names_user_and_port(self) -> None:
        text = ("all:\n  hosts:\n"
                "    DB-1.Example.org: {node_ip: 'fd00:7::11', ansible_host: '{{ node_ip }}'}\n"
                "    db2: {ansible_host: 'fd00:7::12', ansible_port: 2222}\n"
                "  vars: {pgmahout_network: 'fd00:7::/64', pgmahout_vip: 'fd00:7::1',\n"
                "         ansible_user: admin}\n")
        try:
            lab("up", "-i", inventory("labtest-6", text))
            for host in ("DB-1.Example.org", "db2"):
                said = lab("ssh", "--name", "labtest-6", host, "--", "id -un; hostname").stdout
                self.assertEqual(said.split(), ["admin", host])
            lab("exec", "--name", "labtest-6", "db2", "--", "python3", "-c", CONNECT,
                "fd00:7::11", "22", "2")
        finally:
            lab("down", "--name", "labtest-6")
        self.assertEqual(remains("labtest-6"), [])


def remains(name: str) -> list[str]:
    """Everything on this machine that still carries a lab's name."""
    found = [f"namespace {path}" for path in Path("/run/netns").glob(f"pgmahout:{name}:*")]
    mounts = Path("/proc/self/mounts").read_text(encoding="utf-8").splitlines()
    found += [f"mount {line}" for line in mounts if f"/{name}/" in line or f":{name}:" in line]
    loops = subprocess.run(["losetup", "-a"], text=True, capture_output=True, check=True).stdout
    found += [f"loop {line}" for line in loops.splitlines() if f"/{name}/" in line]
    groups = subprocess.run(["find", "/sys/fs/cgroup", "-name", f"pgmahout:{name}"], text=True,
                            capture_output=True, check=False).stdout
    found += [f"cgroup {line}" for line in groups.splitlines()]
    found += [f"file {STATE / name}"] if (STATE / name).exists() else []
    return found + [f"process {row}" for row in processes(name)]


def processes(name: str) -> list[str]:
    """Processes in a lab's cgroups or with its paths in their command line.

    Zombies that pid 1 has not yet reaped hold nothing any more and do not count.
    """
    found = []
    for path in Path("/proc").iterdir():
        if not path.name.isdigit() or int(path.name) == os.getpid():
            continue
        try:
            words = (path / "cmdline").read_bytes().replace(b"\0", b" ").decode(errors="replace")
            groups = (path / "cgroup").read_text(encoding="utf-8")
            dead = "State:\tZ" in (path / "status").read_text(encoding="utf-8")
        except OSError:
            continue
        if dead:
            continue
        if f"pgmahout:{name}/" in groups or f"/{name}/" in words:
            found.append(f"{path.name} {words}")
    return found


def links() -> set[str]:
    """Names of the interfaces in the machine's own namespace."""
    return {path.name for path in Path("/sys/class/net").iterdir()}


class TestCrash(unittest.TestCase):
    """`down` after the lab itself was killed."""

    name = "labtest-x"

    def tearDown(self) -> None:
        lab("down", "--name", self.name)

    def _kill_up_when(self, ready, **more) -> None:
        argv = [LAB, "up", "-i", standard(self.name)]
        with subprocess.Popen(argv, stderr=subprocess.DEVNULL, **more) as victim:
            deadline = time.monotonic() + 60
            while not ready():
                self.assertIsNone(victim.poll(), "up ended before it could be killed")
                self.assertLess(time.monotonic(), deadline)
                time.sleep(0.005)
            victim.send_signal(signal.SIGKILL)

    def _moments(self) -> dict:
        base = STATE / self.name
        booting = f"{base}/hosts/postgres2/root"
        return {"state stored": (base / "state.json").exists,
                "LAN made": Path(f"/run/netns/pgmahout:{self.name}:lan").exists,
                "disk mounted": lambda: f" {base}/hosts/postgres1/disk " in
                                        Path("/proc/self/mounts").read_text(encoding="utf-8"),
                "booting": lambda: any(booting in row and "systemd-nspawn" in row
                                       for row in processes(self.name))}

    def test_down_after_sigkill_leaves_nothing(self) -> None:
        before = links()
        for moment, ready in self._moments().items():
            with self.subTest(moment=moment):
                self._kill_up_when(ready)
                self.assertNotEqual(remains(self.name), [])
                lab("down", "--name", self.name)
                self.assertEqual(remains(self.name), [])
                self.assertEqual(links() - before, set())

    def test_up_finishes_what_a_killed_up_began(self) -> None:
        for moment in ("LAN made", "disk mounted", "booting"):
            with self.subTest(moment=moment):
                self._kill_up_when(self._moments()[moment])
                lab("up", "-i", standard(self.name))
                for host in ADDRESS:
                    lab("ssh", "--name", self.name, host, "--", "sudo", "true")
                lab("down", "--name", self.name)
                self.assertEqual(remains(self.name), [])

    def test_killed_cache_build_leaves_nothing(self) -> None:
        with tempfile.TemporaryDirectory(prefix="labtest-cache-") as cache:
            env = dict(os.environ, PGMAHOUT_LAB_CACHE=cache)
            partial = Path(cache)
            self._kill_up_when(lambda: list(partial.glob(".partial-*/debootstrap")), env=env)
            self.assertNotEqual(processes("cache"), [])
            lab("down", "--name", self.name, env=env)
            self.assertEqual([row for row in processes("cache") if cache in row], [])
            self.assertEqual(list(partial.glob(".partial-*")), [])
        self.assertEqual(remains(self.name), [])

    def test_processes_left_in_the_lan_go_with_it(self) -> None:
        lab("up", "-i", standard(self.name))
        lab("run", "--name", self.name, "--", "sh", "-c", "setsid sleep 300 >/dev/null 2>&1 &")
        self.assertNotEqual([row for row in processes(self.name) if "sleep" in row], [])
        lab("kill", "--name", self.name, "postgres1")
        lab("pause", "--name", self.name, "postgres2")
        lab("netem", "--name", self.name, "postgres3", "--delay", "10")
        lab("down", "--name", self.name)
        self.assertEqual(remains(self.name), [])


class TestErrors(unittest.TestCase):
    """Bad input gives one clear line and exit code 2, and makes nothing."""

    def _refused(self, text: str, *wanted: str) -> None:
        done = lab("up", "-i", inventory("labtest-e", text), code=2)
        lines = [line for line in done.stderr.splitlines() if not line.startswith("[")]
        self.assertEqual(len(lines), 1, done.stderr)
        for word in wanted:
            self.assertIn(word, lines[0])
        self.assertEqual(remains("labtest-e"), [])

    def test_inventories(self) -> None:
        host = "postgres:\n  hosts:\n    a: {{ansible_host: {}}}\n    b: {{ansible_host: {}}}\n"
        good = host.format("10.0.0.1", "10.0.0.2")
        self._refused(good, "pgmahout_network")
        self._refused(good + "  vars: {pgmahout_network: 10.0.0.7/24}\n", "host bits")
        self._refused(good + "  vars: {pgmahout_network: 10.9.0.0/24}\n", "a:", "10.0.0.1")
        self._refused(host.format("10.0.0.1", "10.0.0.1") + f"  vars: {VARIABLES}\n", "both")
        self._refused(good + "  vars: {pgmahout_network: 10.0.0.0/24, pgmahout_vip: 10.0.0.2}\n",
                      "pgmahout_vip", "10.0.0.2")
        self._refused(good + "  vars: {pgmahout_network: 10.0.0.0/30}\n", "free address")
        self._refused("postgres: {}\n", "no host")
        self._refused("postgres: [\n", "labtest-e")

    def test_names_and_words(self) -> None:
        self.assertIn("no lab", lab("kill", "--name", "labtest-none", "x", code=2).stderr)
        self.assertEqual(remains("labtest-none"), [])
        self.assertIn("no inventory", lab("up", "-i", "/nonexistent/lab", code=2).stderr)
        self.assertIn("'../x'", lab("down", "--name", "../x", code=2).stderr)

    def test_small_disk(self) -> None:
        small = Path(WORK.name) / "small"
        small.mkdir()
        script = ('mount -t tmpfs -o size=64m tmpfs "$1" && export PGMAHOUT_LAB_STATE="$1" && '
                  'exec "$2" up -i "$3"')
        done = subprocess.run(["unshare", "--mount", "sh", "-c", script, "sh", small, LAB,
                               standard("labtest-e")], text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertRegex(done.stderr, re.compile(f"^lab: {small}: 6[0-9] MiB free, .*\n$"))
        self.assertEqual(remains("labtest-e"), [])

    def test_unreachable_source(self) -> None:
        with tempfile.TemporaryDirectory(prefix="labtest-cache-") as cache:
            env = dict(os.environ, PGMAHOUT_LAB_CACHE=cache, http_proxy="http://127.0.0.1:9",
                       https_proxy="http://127.0.0.1:9")
            done = lab("up", "-i", standard("labtest-e"), env=env, code=2)
            self.assertIn("package source", done.stderr.splitlines()[-1])
            self.assertEqual([path.name for path in Path(cache).glob("[.bp]*[!g]")], [])
        self.assertEqual(remains("labtest-e"), [])

    def test_missing_programs(self) -> None:
        script = ("import sys; sys.path.insert(0, sys.argv[1]); from lablib import machine\n"
                  "machine.shutil.which = lambda name: None if name == 'nft' else name\n"
                  "machine.check_all()")
        self._complains(script, "apt-get install nftables")

    def _complains(self, script: str, wanted: str) -> None:
        done = subprocess.run([sys.executable, "-c", script, LAB.parent], text=True,
                              capture_output=True, check=False)
        self.assertIn("LabError: ", done.stderr)
        self.assertIn(wanted, done.stderr.splitlines()[-1])

    def test_not_root(self) -> None:
        argv = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", str(LAB), "up"]
        done = subprocess.run(argv, text=True, capture_output=True, check=False, cwd="/")
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertRegex(done.stderr, re.compile("^lab: .*root.*$"))
