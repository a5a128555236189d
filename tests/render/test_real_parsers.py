"""Gives what pgmahout renders to the programs that read it, and asks them what they understood.

A real PostgreSQL and a real Pgpool-II run on loopback addresses and in a temporary directory:
only the paths of the packages are replaced in the rendered files. It needs root.
"""
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import pytest

import server_values
from this_machine import BIN as PG_BIN, CONF, PGPOOL, POSTGRESQL

NASTY = "a:b\\c'd\"e f%g$h#i`j{k}&<l>;Ж€ z"
# The longest that fits an AES entry, the next that does not, and the longest of all.
PASSWORDS = {
    "plain": "correct horse battery",
    "nasty": NASTY,
    "spaces": "  leading and trailing  ",
    "longest_aes": "x" * 79,
    "first_text": "y" * 80,
    "hundred": ("p:\\'\"" * 20)[:100],
    "longest": "z" * 124,
    "we ird us\\er": "Grüße:aus\\der Küche",
    "all": "the name is a keyword",
    "md5_like": "md5" + "0" * 31,
    "aes_like": "AES/not+encrypted=",
    "text_like": "TEXTbut not",
}
PAST_PGPOOL = ("repl", "pgmahout_node")  # these log in at the servers only
NASTY_SETTING = "it's a \\ back\\nslash # and % $ \"quotes\" Ж"


def check(what, good, detail=""):
    assert good, f"{what}: {detail}"


def same(what, actual, expected):
    assert actual == expected, what


def run(argv, **options):
    options.setdefault("timeout", 60)
    return subprocess.run(argv, capture_output=True, text=True, **options)


def reserve_port():
    """A socket that is bound without listening. A server can listen at its port, and no client is given it."""
    holder = socket.socket()
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", 0))
    return holder


def text_of_json(value):
    # JSON is YAML too, and no one has to think about quoting.
    return json.dumps(value, ensure_ascii=False)


class World:
    """The temporary directory, the rendered files in it and the servers that run."""

    def __init__(self, pgmahout):
        self.pgmahout = pgmahout
        self.top = Path(tempfile.mkdtemp(prefix="pgmahout-real-", dir="/tmp"))
        self.top.chmod(0o755)
        self.reserved = [reserve_port() for _ in range(5)]
        self.ports = [holder.getsockname()[1] for holder in self.reserved]
        self.servers = []
        self.users = [{"name": name, "password": secret} for name, secret in PASSWORDS.items()]
        self.variables = {
            "pgmahout_network": "127.0.0.0/24",
            "pgmahout_vip": "127.0.0.20",
            "pgmahout_postgresql_version": POSTGRESQL,
            "pgmahout_postgresql_port": self.ports[0],
            "pgmahout_postgresql_data_directory": str(self.top / "da ta"),
            "pgmahout_postgresql_archive_directory": str(self.top / "arch ive"),
            "pgmahout_postgres_password": NASTY + "S",
            "pgmahout_replication_password": NASTY + "R",
            "pgmahout_pgpool_version": PGPOOL,
            "pgmahout_pgpool_port": self.ports[1],
            "pgmahout_pcp_port": self.ports[2],
            "pgmahout_watchdog_port": self.ports[3],
            "pgmahout_heartbeat_port": self.ports[4],
            "pgmahout_pgpool_password": NASTY + "P",
            "pgmahout_pcp_password": NASTY + "C",
            "pgmahout_watchdog_key": "watchdog0key0of0the0test",
            "pgmahout_password_key": "a key: with \\ 'all' \"that\" # %",
            "pgmahout_num_init_children": 4,
            # The tests log in everywhere, and in clear text.
            "pgmahout_tls": "offered", "pgmahout_superuser_from_network": True, "pgmahout_pgpool_networks": "",
            "pgmahout_haproxy": False, "pgmahout_backup_target": "none", "pgmahout_monitoring": "off",
            "pgmahout_postgresql_settings": {"pgmahout.nasty": NASTY_SETTING,
                                             "log_statement": "ddl",
                                             "DateStyle": "SQL, DMY",
                                             "autovacuum_naptime": "37s"},
            "pgmahout_postgresql_hba": [
                {"type": "host", "database": "all", "user": "plain,\"we ird us\\er\"",
                 "address": "192.0.2.0/24", "method": "reject"},
                {"type": "host", "database": "sameuser", "user": "+nasty",
                 "address": "2001:db8::/32", "method": "ident", "options": "map=x"},
                {"type": "local", "database": "a db", "user": "all", "method": "scram-sha-256"}],
            "pgmahout_pgpool_settings": {"log_error_verbosity": "verbose",
                                         "client_idle_limit": 301,
                                         "reset_query_list": "ABORT; DISCARD ALL"},
            "pgmahout_users": self.users,
        }
        self.places = {CONF: self.top / "postgresql conf",
                       "/var/run/postgresql": self.top / "run",
                       "/var/lib/postgresql": self.top / "home",
                       "/var/log/postgresql": self.top / "log",
                       "/etc/pgpool2": self.top / "pgpool",
                       "/etc/pgmahout": self.top / "etc",
                       "/usr/libexec/pgmahout/commit_guard.so": self.top / "commit_guard.so"}

    def inventory(self, **changes):
        path = self.top / "inventory.yml"
        facts = self.top / "facts.json"
        hosts = {f"node{n}": {"ansible_host": f"127.0.0.{10 + n}"} for n in (1, 2, 3)}
        path.write_text(text_of_json(
            {"postgres": {"hosts": hosts, "vars": {**self.variables, **changes}}}))
        facts.write_text(text_of_json(
            {name: {"os_family": "debian", "os_version": "12", "memory_mb": 2048, "interface": "lo",
                    "ssh_host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHnotARealKey"]}
             for name in hosts}))
        return [self.pgmahout, "render", "-i", str(path), "--facts", str(facts), "--json"]

    def render(self):
        done = run(self.inventory())
        if done.returncode != 0:
            sys.exit(f"pgmahout render failed:\n{done.stderr}")
        self.rendered = json.loads(done.stdout)
        self.files = {file["destination"]: file
                      for file in self.rendered["hosts"]["node1"]["files"]}

    def here(self, text):
        for package, place in self.places.items():
            text = text.replace(package, str(place))
        return text

    def install(self):
        shutil.copy(Path(self.pgmahout).with_name("commit_guard.so"), self.top)
        for directory in ("home", "run", "log", "arch ive", "tmp", "da ta"):
            (self.top / directory).mkdir()
        for destination, file in self.files.items():
            place = Path(self.here(destination))
            if not str(place).startswith(str(self.top)) or file["stage"] == "recovery":
                continue
            place.parent.mkdir(parents=True, exist_ok=True)
            place.write_text(self.here(file["content"]))
            place.chmod(int(file["mode"], 8))
            shutil.chown(place, file["owner"], file["group"])
        for directory in ("home", "run", "log", "arch ive", "home/.ssh", "tmp", "da ta"):
            shutil.chown(self.top / directory, "postgres", "postgres")

    def path(self, destination):
        return Path(self.here(destination))

    def start(self, argv, log):
        with open(self.top / log, "wb") as out:
            server = subprocess.Popen(["setpriv", "--reuid=postgres", "--regid=postgres",
                                       "--init-groups", *argv], stdout=out, stderr=out,
                                      env={**os.environ, "HOME": str(self.top / "home"),
                                           "PGPOOLKEYFILE": str(self.top / "home/.pgpoolkey")})
        self.servers.append((server, log))
        return server

    def psql(self, sql, **options):
        settings = {"host": str(self.top / "run"), "port": str(self.ports[0]),
                    "dbname": "postgres", "user": "postgres", "connect_timeout": "10"}
        settings.update(options)
        environment = {**os.environ, "PGPASSFILE": str(self.top / "home/.pgpass")}
        password = settings.pop("password", None)
        if password is not None:
            environment["PGPASSWORD"] = password
        conninfo = " ".join("%s='%s'" % (key, value.replace("\\", "\\\\").replace("'", "\\'"))
                            for key, value in settings.items())
        return run(["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups",
                    "psql", "-X", "-w", "-At", "-v", "ON_ERROR_STOP=1", "-d", conninfo],
                   input=sql, env=environment, cwd="/")

    def query(self, sql, **options):
        done = self.psql(f"COPY ({sql}) TO STDOUT", **options)
        if done.returncode != 0:
            raise RuntimeError(done.stderr)
        unescape = {"\\\\": "\\", "\\n": "\n", "\\t": "\t"}
        return [[None if field == "\\N" else
                 re.sub(r"\\.", lambda m: unescape[m.group()], field)
                 for field in line.split("\t")] for line in done.stdout.splitlines()]

    def wait(self, what, ready):
        limit = time.monotonic() + 60
        while time.monotonic() < limit:
            if ready():
                return
            if any(server.poll() is not None for server, _ in self.servers):
                break
            time.sleep(0.3)
        check(what, False, "".join((self.top / log).read_text(errors="replace")[-3000:]
                                   for _, log in self.servers))

    def end(self):
        for server, _ in reversed(self.servers):
            if server.poll() is None:
                server.send_signal(signal.SIGINT)
                try:
                    server.wait(20)
                except subprocess.TimeoutExpired:
                    server.kill()
                    server.wait()
        shutil.rmtree(self.top)


def parse_postgresql_conf(text):
    """An independent reading of postgresql.conf: names and meant values."""
    values = {}
    for line in text.splitlines():
        found = re.fullmatch(r"([\w.]+) = (?:'((?:[^'\\]|''|\\.)*)'|(\S+))", line)
        if not found:
            if line and not line.startswith("#"):
                raise ValueError(line)
            continue
        name, quoted, bare = found.groups()
        values[name] = bare if quoted is None else re.sub(
            r"''|\\.", lambda m: {"''": "'", "\\n": "\n"}.get(m.group(), m.group()[1]), quoted)
    return values


def parse_pgpool_conf(text):
    values = {}
    for line in text.splitlines():
        found = re.fullmatch(r"(\w+) = (?:'([^']*)'|(\S+))", line)
        if found:
            values[found[1]] = found[3] if found[2] is None else found[2]
        elif line and not line.startswith("#"):
            raise ValueError(line)
    return values


@pytest.fixture(scope="module")
def world(pgmahout):
    made = World(str(pgmahout))
    try:
        made.render()
        made.install()
        yield made
    finally:
        made.end()


@pytest.fixture(scope="module")
def postgresql(world):
    made = run(["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups",
                f"{PG_BIN}/initdb", "-D", str(world.top / "da ta"), "--data-checksums", "-E", "UTF8",
                "--locale=C.UTF-8", "--auth-local=peer", "--auth-host=scram-sha-256", "-N"],
               cwd="/")
    assert made.returncode == 0, made.stderr
    world.start([f"{PG_BIN}/postgres", "-D", str(world.path(CONF))],
                "postgresql.log")
    world.wait("PostgreSQL starts with the rendered configuration",
               lambda: world.psql("select 1").returncode == 0)
    make_roles(world)


def make_roles(world):
    def literal(text):
        return "'" + text.replace("'", "''") + "'"

    def name(text):
        return '"' + text.replace('"', '""') + '"'

    sql = ""
    for user in world.rendered["users"]:
        verb = "ALTER" if user["name"] == "postgres" else "CREATE"
        sql += (f"{verb} ROLE {name(user['name'])} LOGIN {' '.join(user['attributes'])} "
                f"PASSWORD {literal(user['password'])};\n")
        for group in user["groups"]:
            sql += f"GRANT {name(group)} TO {name(user['name'])};\n"
    done = world.psql("SET standard_conforming_strings = on;\n" + sql)
    check("the roles can be made", done.returncode == 0, done.stderr)


@pytest.fixture(scope="module")
def pgpool(world, postgresql):
    conf = world.path("/etc/pgpool2/pgpool.conf")
    # Alone on a loopback address there is no watchdog to speak to; the last line wins.
    with open(conf, "a") as file:
        file.write("use_watchdog = off\nfailover_command = ''\nfollow_primary_command = ''\n")
    (world.path("/var/run/postgresql") / "pgpool.pid").unlink(missing_ok=True)
    world.start(["/usr/sbin/pgpool", "-n", "-f", str(conf),
                 "-F", str(world.path("/etc/pgpool2/pcp.conf")),
                 "-a", str(world.path("/etc/pgpool2/pool_hba.conf"))], "pgpool.log")
    port = str(world.ports[1])
    world.wait("Pgpool-II starts with the rendered configuration",
               lambda: world.psql("select 1", host="127.0.0.11", port=port,
                                  user="pgpool").returncode == 0)


def normal(value):
    """Values as both sides may write them: Pgpool-II shows sizes and times with a unit."""
    found = re.fullmatch(r"(\d+)(B|s|min|h|d)?", value)
    factor = {"min": 60, "h": 3600, "d": 86400}
    return int(found[1]) * factor.get(found[2], 1) if found else value


def shown_parameters(world):
    """What PGPOOL SHOW ALL says: names and values; hidden ones are asterisks."""
    done = world.psql("PGPOOL SHOW ALL", host="127.0.0.11", port=str(world.ports[1]),
                      user="pgpool")
    # No description holds a "|", but a value may.
    return {line.split("|")[0]: line.split("|", 1)[1].rsplit("|", 1)[0]
            for line in done.stdout.splitlines() if "|" in line}


def check_units(world):
    units = world.top / "units"
    for unit, source in (("pgpool2.service", "/lib/systemd/system/pgpool2.service"),
                         (f"postgresql@{POSTGRESQL}-main.service", "/lib/systemd/system/postgresql@.service")):
        drop_in = units / f"{unit}.d" / "pgmahout.conf"
        drop_in.parent.mkdir(parents=True)
        drop_in.write_text(world.files[f"/etc/systemd/system/{unit}.d/pgmahout.conf"]["content"])
        shutil.copy(source, units / unit)
        ours = [line for line in complaints_of_systemd(units, unit) if "pgmahout.conf" in line]
        same(f"systemd understands the drop-in of {unit}", ours, [])
    for unit in ("pgmahout-guard.service", "pgmahout-heal.service"):
        (units / unit).write_text(world.files[f"/etc/systemd/system/{unit}"]["content"])
        # This machine has not got what they run.
        ours = [line for line in complaints_of_systemd(units, unit)
                if unit in line and "is not executable" not in line]
        same(f"systemd understands {unit}", ours, [])


def complaints_of_systemd(units, unit):
    done = run(["systemd-analyze", "verify", "--man=no", str(units / unit)],
               env={**os.environ, "SYSTEMD_UNIT_PATH": f"{units}:/lib/systemd/system"})
    return done.stderr.splitlines()


def accepted(world, key, wanted, at_least):
    names = list(wanted)
    unknown = []
    for _ in names:
        done = run(world.inventory(**{key: wanted}))
        first = next((line for line in done.stderr.splitlines() if "pgmahout_pgpool_version" not in line), "")
        if done.returncode == 0:
            break
        # Refused for a reason of its own: owned, a secret, a value that cannot be.
        words = [word.removeprefix("pgmahout_") for word in re.findall(r"[A-Za-z_]\w*", first)]
        named = [word for word in words if word in wanted]
        if not named:
            break
        unknown += named[:1] if "does not know" in first else []
        del wanted[named[0]]
    check(f"{key}: render comes to an end", done.returncode == 0, done.stderr)
    # Debian's own, for building extensions.
    same(f"{key}: nothing that the server has is unknown", unknown,
         ["extension_destdir"] if "extension_destdir" in names else [])
    check(f"{key}: most may be set", len(wanted) >= at_least, str(len(wanted)))


def test_other_parsers(world):
    sudoers = world.top / "sudoers"
    sudoers.write_text(world.files["/etc/sudoers.d/pgmahout"]["content"])
    sudoers.chmod(0o440)
    done = run(["visudo", "-cf", str(sudoers)])
    check("visudo accepts sudoers", done.returncode == 0, done.stdout + done.stderr)
    for name in ("/etc/pgmahout/archive_wal", "/etc/pgmahout/restore_wal"):
        done = run(["sh", "-n", str(world.path(name))])
        check(f"sh can read {name}", done.returncode == 0, done.stderr)
    known = world.path("/var/lib/postgresql/.ssh/known_hosts")
    done = run(["ssh-keygen", "-F", "127.0.0.12", "-f", str(known)])
    check("ssh-keygen finds a node in known_hosts", "127.0.0.12" in done.stdout, done.stderr)
    json.loads(world.files["/etc/pgmahout/cluster.json"]["content"])
    check_units(world)


def test_archive_script(world):
    script = str(world.path("/etc/pgmahout/archive_wal"))
    archive = world.top / "arch ive"
    source = world.top / "a segment"
    source.write_bytes(os.urandom(1 << 20))
    same("archive: a new file", run([script, str(source), "SEG1"]).returncode, 0)
    same("archive: the content", (archive / "SEG1").read_bytes(), source.read_bytes())
    before = (archive / "SEG1").stat()
    same("archive: the same file again", run([script, str(source), "SEG1"]).returncode, 0)
    same("archive: and it is not written again", (archive / "SEG1").stat().st_mtime_ns,
         before.st_mtime_ns)
    kept = source.read_bytes()
    source.write_bytes(os.urandom(1 << 20))
    done = run([script, str(source), "SEG1"])
    check("archive: another file of that name is refused", done.returncode == 1 and
          "not the same" in done.stderr, done.stderr)
    same("archive: and the old one is as it was", (archive / "SEG1").read_bytes(), kept)
    same("archive: a missing source", run([script, str(world.top / "none"), "SEG2"]).returncode, 1)
    same("archive: wrong arguments", run([script, "one"]).returncode, 1)
    check("archive: nothing of failures is left",
          sorted(file.name for file in archive.glob("*SEG*")) == ["SEG1"],
          str(list(archive.iterdir())))


@pytest.mark.parametrize("tools", ["/usr/bin", "/usr/lib/cargo/bin/coreutils"], ids=["gnu", "uutils"])
def test_archive_flushes_its_own_files_only(world, tools):
    source, calls = world.top / "a segment", world.top / "calls"
    source.write_bytes(os.urandom(1 << 20))
    assert os.path.exists(f"{tools}/sync")
    done = run(["env", f"PATH={tools}:{os.environ['PATH']}", "strace", "-fyo", str(calls), "-e", "sync,fsync,fdatasync",
                str(world.path("/etc/pgmahout/archive_wal")), str(source), f"OF{len(tools)}"])
    assert done.returncode == 0, done.stderr
    assert " sync(" not in calls.read_text() and ".partial>) = 0" in " ".join(calls.read_text().split())


def test_archive_two_promotions_in_one_segment(world):
    """The first one was undone. Both hand in the same name, and the archive must go on."""
    script = str(world.path("/etc/pgmahout/archive_wal"))
    source = world.top / "a segment"
    for _ in range(2):
        source.write_bytes(os.urandom(1 << 20))
        done = run([script, str(source), "00000009000000000000000F.partial"])
        assert done.returncode == 0, done.stderr
    assert not list((world.top / "arch ive").rglob("00000009*"))


def test_archive_full_disk(world):
    script = str(world.path("/etc/pgmahout/archive_wal"))
    archive = world.top / "arch ive"
    source = world.top / "a segment"
    source.write_bytes(os.urandom(2 << 20))
    inner = ('mount -t tmpfs -o size=1m tmpfs "$1" && { "$2" "$3" SEG3; code=$?; '
             'ls -A "$1"; exit "$code"; }')
    done = run(["unshare", "--mount", "--propagation", "private", "sh", "-c", inner, "sh",
                str(archive), script, str(source)])
    check("archive: a full disk is an error and leaves nothing",
          done.returncode == 1 and done.stdout == "" and "cannot copy" in done.stderr,
          f"{done.returncode} {done.stdout!r} {done.stderr!r}")


def test_archive_bounded(world):
    """Forty segments of 256 KiB on a disk of 8 MiB: the oldest make room, and histories stay."""
    script = str(world.path("/etc/pgmahout/archive_wal"))
    source = world.top / "a segment"
    source.write_bytes(os.urandom(256 << 10))
    names = [f"0000000100000000000000{number}" for number in range(10, 50)]
    inner = ('mount -t tmpfs -o size=8m tmpfs "$1" && echo x >"$1/00000002.history" && echo x >"$1/Dump.sql" && archive=$1 script=$2 '
             'source=$3 && shift 3 && for name; do "$script" "$source" "$name" || exit; done; ls "$archive"')
    done = run(["unshare", "--mount", "--propagation", "private", "sh", "-c", inner, "sh",
                str(world.top / "arch ive"), script, str(source), *names])
    kept = done.stdout.split()
    check("archive: the oldest make room on a small disk",
          done.returncode == 0 and 16 <= len(kept) < 33 and kept[:-2] == names[-len(kept) + 2:]
          and kept[-2:] == ["00000002.history", "Dump.sql"], f"{done.returncode} {kept} {done.stderr!r}")


@pytest.mark.parametrize("disk, dropped", (("64m", False), ("8m", True)))
def test_archive_drops_queued_wal_last(world, disk, dropped):
    """Twenty segments that the backups have, then forty that they lack. The archive's own limit is four."""
    script = world.top / "small_archive"
    script.write_text(re.sub(r"(?m)^most=\S+", "most=1024", world.path("/etc/pgmahout/archive_wal").read_text()))
    source = world.top / "a segment"
    source.write_bytes(os.urandom(256 << 10))
    inner = """mount -t tmpfs -o size=$4 tmpfs "$1" && cd "$1" && for number in $(seq 10 69); do
                 [ $number != 30 ] || mkdir waiting; sh "$2" "$3" 0000000100000000000000$number || exit
               done; sh "$2"; ls | grep -c ^0; ls waiting | grep -c ^0; ls waiting | grep -c dropped"""
    done = run(["unshare", "--mount", "--propagation", "private", "sh", "-c", inner, "sh", str(world.top / "arch ive"), str(script), str(source), disk])
    kept, queued, is_noted = map(int, done.stdout.split())
    assert (kept - queued <= 4, queued < 40, bool(is_noted)) == (True, dropped, dropped), done.stdout


def test_archive_killed(world):
    script = str(world.path("/etc/pgmahout/archive_wal"))
    archive = world.top / "arch ive"
    slow = world.top / "slow"
    os.mkfifo(slow)
    # A pipe that is never closed: cp stays in the middle of its work.
    keep = os.open(slow, os.O_RDWR)
    os.write(keep, b"half a segment")
    copy = subprocess.Popen([script, str(slow), "SEG4"], start_new_session=True,
                            stderr=subprocess.DEVNULL)
    for _ in range(100):
        if (archive / ".SEG4.partial").exists():
            break
        time.sleep(0.05)
    check("archive: the copy is under way", (archive / ".SEG4.partial").exists())
    # timeout makes a group of its own: end the script and what it started.
    children = run(["ps", "-o", "pid=", "-g", str(copy.pid)]).stdout.split()
    for process in {*children, str(copy.pid)}:
        try:
            os.kill(int(process), signal.SIGKILL)
        except ProcessLookupError:
            pass
    copy.wait()
    check("archive: a kill leaves nothing under the final name", not (archive / "SEG4").exists())
    os.close(keep)
    source = world.top / "a segment"
    same("archive: and the next try succeeds", run([script, str(source), "SEG4"]).returncode, 0)
    same("archive: with the whole content", (archive / "SEG4").read_bytes(), source.read_bytes())
    check("archive: without the remains", not (archive / ".SEG4.partial").exists())


def test_restore_script(world):
    script = str(world.path("/etc/pgmahout/restore_wal"))
    target = world.top / "tmp" / "RECOVERY XLOG"
    same("restore: a file", run([script, "SEG1", str(target)]).returncode, 0)
    same("restore: its content", target.read_bytes(), (world.top / "arch ive/SEG1").read_bytes())
    target.unlink()
    same("restore: a file that is not there", run([script, "SEG9", str(target)]).returncode, 1)
    nowhere = run([script, "SEG1", str(world.top / "no/where")])
    same("restore: no place to put it", nowhere.returncode, 1)
    command = parse_postgresql_conf(world.path(
        f"{CONF}/postgresql.conf").read_text())["restore_command"]
    gone = command.replace("restore_wal", "gone").replace("%f", "F").replace("%p", "P")
    same("restore_command ends with 1 even without its script", run(["sh", "-c", gone]).returncode,
         1)


def test_pg_enc(world):
    entries = {}
    for line in world.path("/etc/pgpool2/pool_passwd").read_text().splitlines():
        fields = re.findall(r"(?:^|(?<=:))((?:[^:\\]|\\.)*)", line)
        name, entry = (re.sub(r"\\(.)", r"\1", field) for field in fields)
        entries[name] = entry
    key = world.path("/var/lib/postgresql/.pgpoolkey")
    passwords = {user["name"]: user["password"] for user in world.rendered["users"] if user["name"] not in PAST_PGPOOL}
    same("pool_passwd holds every user of Pgpool-II", set(entries), set(passwords))
    for name, password in passwords.items():
        if len(password.encode()) > 79:
            same(f"pool_passwd: {name} is too long for AES", entries[name], "TEXT" + password)
            continue
        done = run(["pg_enc", "-k", str(key), "--", password])
        found = re.search(r"pool_passwd string: (AES\S+)", done.stdout)
        check(f"pg_enc writes the same for {name}", found and found[1] == entries[name],
              done.stdout + done.stderr)
    done = run(["pg_md5", "--", world.variables["pgmahout_pcp_password"]])
    same("pcp.conf has what pg_md5 writes",
         world.path("/etc/pgpool2/pcp.conf").read_text().splitlines()[-1],
         "pgpool:" + done.stdout.strip())


@pytest.mark.usefixtures("postgresql")
def test_pg_settings(world):
    path = world.path(f"{CONF}/postgresql.conf")
    meant = parse_postgresql_conf(path.read_text())
    rows = world.query("select name, setting, applied, error from pg_file_settings "
                       f"where sourcefile = '{path}'")
    same("PostgreSQL reads as many parameters as were written", len(rows), len(meant))
    for name, setting, applied, error in rows:
        same(f"pg_file_settings: {name} is what was meant", setting, meant.get(name))
        check(f"pg_file_settings: {name} is applied without an error",
              applied == "t" and error is None, error or "")
    live = {row[0].lower(): row for row in world.query(
        "select name, setting, source, sourcefile, pending_restart from pg_settings")}
    for name in meant:
        if "." in name:
            continue
        _, setting, source, file, pending = live[name.lower()]
        # The server makes these three absolute itself and then calls them overridden.
        from_file = (source == "configuration file" and file == str(path)) or (
            name in ("data_directory", "hba_file", "ident_file") and setting == meant[name])
        check(f"pg_settings: {name} comes from the rendered file", from_file and pending == "f",
              f"{setting} {source} {file} {pending}")
    same("a setting with every special character arrives",
         world.query("select current_setting('pgmahout.nasty')")[0][0], NASTY_SETTING)
    same("a setting of the user wins over ours",
         world.query("select current_setting('datestyle')")[0][0], "SQL, DMY")
    same("data checksums are initdb's", world.query("select current_setting('data_checksums')"),
         [["on"]])


@pytest.mark.usefixtures("postgresql")
def test_hba(world):
    rules = world.query("select type, database, user_name, address, netmask, auth_method, "
                        "options, error from pg_hba_file_rules order by line_number")
    text = world.path(f"{CONF}/pg_hba.conf").read_text()
    lines = [line for line in text.splitlines() if line and not line.startswith("#")]
    same("pg_hba_file_rules has a row for each line", len(rules), len(lines))
    for rule, line in zip(rules, lines):
        check(f"pg_hba_file_rules: no error in {line!r}", rule[7] is None, rule[7] or "")
    facts = [[row[0], row[1], row[2], row[3], row[5], row[6]] for row in rules]
    for expected in (
            ["local", "{all}", "{postgres}", None, "peer", None],
            ["host", "{all}", "{pgpool}", "127.0.0.11", "scram-sha-256", None],
            ["host", "{replication}", "{repl}", "127.0.0.13", "scram-sha-256", None],
            ["host", "{all}", "{plain,\"we ird us\\\\er\"}", "192.0.2.0", "reject", None],
            ["host", "{sameuser}", "{+nasty}", "2001:db8::", "ident", "{map=x}"],
            ["local", "{\"a db\"}", "{all}", None, "scram-sha-256", None],
            ["host", "{all}", "{all}", "127.0.0.0", "scram-sha-256", None]):
        check(f"pg_hba_file_rules: {expected}", expected in facts, str(facts))
    replication = [fact for fact in facts if fact[1] == "{replication}"]
    check("replication is for repl alone and from single addresses",
          all(fact[2] == "{repl}" for fact in replication) and len(replication) == 6,
          str(replication))


@pytest.mark.usefixtures("postgresql")
def test_pgpass(world):
    for user in ("postgres", "repl", "pgpool"):
        for host in ("127.0.0.11", "127.0.0.1", "::1", "localhost"):
            done = world.psql("select current_user", host=host, user=user)
            check(f".pgpass: {user} at {host}", done.stdout.strip() == user, done.stderr)
    done = world.psql("IDENTIFY_SYSTEM", host="127.0.0.11", user="repl", replication="true")
    check(".pgpass: a replication connection", done.returncode == 0, done.stderr)
    wrong = world.psql("select 1", host="127.0.0.11", user="pgpool", password="wrong")
    check("a wrong password is refused", wrong.returncode != 0)
    mistaken = world.psql("select 1", host="127.0.0.11", user="plain")
    check("a user who is not in .pgpass gets nowhere", mistaken.returncode != 0)


@pytest.mark.usefixtures("postgresql")
def test_archive_in_use(world):
    world.psql("create table t as select 1; select pg_switch_wal()")
    archive = world.top / "arch ive"
    done = False
    for _ in range(100):
        done = world.query("select archived_count > 0 from pg_stat_archiver") == [["t"]]
        if done:
            break
        time.sleep(0.2)
    check("archive_command archives, into a directory with a blank", done,
          (world.top / "postgresql.log").read_text(errors="replace")[-2000:])
    same("no partial file is left", [file.name for file in archive.glob(".*")], [])


@pytest.mark.usefixtures("pgpool")
def test_show_all(world):
    shown = shown_parameters(world)
    meant = parse_pgpool_conf(world.here(world.files["/etc/pgpool2/pgpool.conf"]["content"]))
    check("PGPOOL SHOW ALL answers", len(shown) > 150, str(shown))
    for name, value in meant.items():
        if name in ("use_watchdog", "failover_command", "follow_primary_command"):
            continue
        actual = shown.get(name)
        if actual is None:
            # Shown under every node's number when it was given for all of them.
            actual = shown.get(f"{name}0")
        hidden = actual == "*****"
        check(f"PGPOOL SHOW ALL: {name}", hidden or
              (actual is not None and normal(actual) == normal(value)),
              f"got {actual!r}, meant {value!r}")
    hidden = [name for name, value in shown.items() if set(value) == {"*"} and len(value) > 1]
    check("Pgpool-II hides passwords and nothing else",
          all(re.search("passw|authkey", name) for name in hidden), str(hidden))


@pytest.mark.usefixtures("pgpool")
def test_pool_login(world):
    port = str(world.ports[1])
    for user in world.rendered["users"]:
        if user["name"] in PAST_PGPOOL:
            continue
        done = world.psql("select current_user", host="127.0.0.11", port=port, user=user["name"],
                          password=user["password"])
        check(f"SCRAM login through Pgpool-II: {user['name']}",
              done.stdout.rstrip("\n") == user["name"], done.stderr)
    for user in ("postgres", "pgpool"):
        for host in ("127.0.0.12", "127.0.0.20", "localhost"):
            done = world.psql("select 1", host=host, port=port, user=user)
            check(f".pgpass: {user} at Pgpool-II, {host}", done.returncode == 0, done.stderr)
    wrong = world.psql("select 1", host="127.0.0.11", port=port, user="nasty", password="wrong")
    check("Pgpool-II refuses a wrong password", wrong.returncode != 0)


@pytest.mark.usefixtures("pgpool")
def test_pcp(world):
    environment = {**os.environ, "PCPPASSFILE": str(world.top / "home/.pcppass")}
    for host, answer in {"127.0.0.1": "3", "localhost": "3", "127.0.0.12": "", "127.0.0.20": ""}.items():
        done = run(["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups",
                    "pcp_node_count", "-w", "-h", host, "-p", str(world.ports[2]), "-U", "pgpool"],
                   env=environment, cwd="/")
        check(f"pcp with .pcppass, on the node itself only: {host}", done.stdout.strip() == answer,
              done.stdout + done.stderr)
    (world.top / "wrong").write_text("*:*:pgpool:wrong\n")
    (world.top / "wrong").chmod(0o600)
    done = run(["pcp_node_count", "-w", "-h", "127.0.0.1", "-p", str(world.ports[2]), "-U",
                "pgpool"], env={**os.environ, "PCPPASSFILE": str(world.top / "wrong")})
    check("pcp refuses a wrong password", done.returncode != 0, done.stdout)


@pytest.mark.usefixtures("pgpool")
def test_tables(world):
    """Every parameter that the running servers have is in our tables for their versions."""
    shown = shown_parameters(world)
    accepted(world, "pgmahout_postgresql_settings", dict(world.query(
        "select name, current_setting(name) from pg_settings "
        "where context <> 'internal' and name not like '%.%'")), 250)
    logical = {re.sub(r"\d+$", "", name) if re.match(r"(health_check|connect|backend|hostname|"
               r"wd_port|pgpool_port|heartbeat)", name) else name: value
               for name, value in shown.items()}
    accepted(world, "pgmahout_pgpool_settings", logical, 80)


@pytest.mark.usefixtures("pgpool")
def test_values(world):
    server_values.check_limits(world, same)
    server_values.check_random(world, same)
