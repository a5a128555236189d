"""A cluster on the defaults of "pgmahout init" shows nothing on the network: every packet between its hosts is kept,
through new passwords, use, failover and rejoin, and searched.
"""

import base64
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest
import yaml
from failoverlib import health, kinds, site, watch
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, ROOT, Cluster, run, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import PGMAHOUT
from harness import stories
from ledgerlib import audit, receipts

# Frames as they reach the bridge, from all its ports, each once.
CAPTURE = """
import select, socket, sys, time
frames = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
frames.setsockopt(socket.SOL_SOCKET, 33, 64 << 20)  # SO_RCVBUFFORCE
with open(sys.argv[1], "wb") as kept:
    print("listening", flush=True)
    until = None  # what had come by the end of the input may still wait
    while until is None or time.monotonic() < until:
        ready = select.select([frames] if until else [frames, sys.stdin], [], [], 1)[0]
        if sys.stdin in ready:
            until = time.monotonic() + 5
        if frames not in ready:
            continue
        frame, (_, _, kind, *_) = frames.recvfrom(1 << 18)
        if kind != socket.PACKET_OUTGOING:
            kept.write(frame)
"""
# Lists the files and processes in which the calling user can read one of the words.
SEARCH = """
import os, sys
from pathlib import Path
words = sys.stdin.buffer.read().splitlines()
found = [Path(folder, name) for place in ("/etc", "/var", "/run", "/home", "/root", "/srv", "/opt", "/tmp")
         for folder, _, names in os.walk(place) for name in names]
for process in Path("/proc").glob("[0-9]*"):
    found += [process / "cmdline", process / "environ"]
for path in found:
    try:
        if path.is_file() and any(word in path.read_bytes() for word in words):
            print(path)
    except OSError:
        pass
"""
# Commands that only the server's user, the superuser and root may run.
ORDERS = (
    ("psql", "-Xwc", "select 1", "host=/var/run/postgresql user=postgres dbname=postgres"),
    ("pcp_node_count", "-h", "127.0.0.1", "-U", "pgpool", "-w"),
    ("sudo", "-n", "systemctl", "stop", "pgpool2.service"),
    ("systemctl", "--no-ask-password", "stop", "pgpool2.service"),
    ("pgmahout", "pause", "--yes"),
)
# Its watchdog sends it along with each request for a failover (wd_internal_commands.c).
SHOWN_BY_PGPOOL = ("pgmahout_watchdog_key",)
# "pgmahout passwords --new" keeps these secrets.
LEFT = ("pgmahout_password_key", "vault_app_password")
IN_CLEAR = "Seen-by-everybody-4711"
ROW = "Only-for-the-application-0815"


class Encrypted:
    """The cluster, and what its network has shown."""

    def __init__(self, cluster: Cluster, capturing: ExitStack) -> None:
        self.cluster = cluster
        self.capturing = capturing
        self.scratch = cluster.inventory.parent
        self.frames = self.scratch / "frames"
        self.authority = self.scratch / "ca.crt"

    def vault(self) -> dict[str, str]:
        text = subprocess.run(["ansible-vault", "view", self.cluster.inventory / "group_vars/postgres/vault"],
                              check=True, capture_output=True, text=True).stdout
        return yaml.safe_load(text)

    def secrets(self) -> dict[str, str]:
        """The secrets by name; of a key with several lines, the first line after its header."""
        every = {**self.vault(), "the ledger's password": LEDGER_PASSWORD}
        del every["pgmahout_tls_ca"]
        return {name: str(secret).splitlines()[1] if "\n" in str(secret) else str(secret)
                for name, secret in every.items()}

    @contextmanager
    def captured(self) -> Iterator[None]:
        words = self.cluster.argv("run", "--", "python3", "-c", CAPTURE, self.frames)
        with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
            assert process.stdin and process.stdout
            assert process.stdout.readline().strip() == "listening", "nothing can be captured"
            try:
                yield
            finally:
                process.stdin.close()

    @contextmanager
    def writing(self, name: str) -> Iterator[Path]:
        notes = self.scratch / name
        with watch.writer(self.cluster, notes, name, self.cluster.vip, 9999):
            yield notes
            time.sleep(3)
        rows = self.cluster.psql(self.cluster.primary(), "ledger", audit.STATEMENT.format(run=name))
        lost = set(receipts.read(notes).acknowledged) - {int(line) for line in rows.splitlines()}
        print(f"      longest gap {receipts.read(notes).longest().seconds:.2f} s, {len(lost)} lost", flush=True)
        assert not lost, f"{len(lost)} acknowledged rows lost"

    def ask(self, host: str, port: int, options: str, statement: str = "select 1") -> str:
        """As an application does, from the controller."""
        done = run(*self.cluster.argv("run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", "psql", "-XAtwc", statement,
                                      f"host={host} port={port} user=ledger dbname=ledger connect_timeout=10 "
                                      + options))
        return done.stdout.strip()

    def is_watched(self) -> None:
        self.capturing.enter_context(self.captured())
        self.authority.write_text(self.vault()["pgmahout_tls_ca"], "utf-8")

    def knows_its_servers(self) -> None:
        """Clients verify the server, and no connection is unencrypted."""
        verified = f"sslmode=verify-full sslrootcert={self.authority}"
        for host, port in [(self.cluster.vip, 9999), (self.cluster.vip, 6432),
                           *((node.address, 5432) for node in self.cluster.nodes)]:
            answer = self.ask(host, port, verified)
            assert answer == "1", f"{host}:{port} with {verified}: {answer}"
            answer = self.ask(host, port, "sslmode=disable")
            assert answer != "1", f"{host}:{port} takes clients in clear"
        clear = self.cluster.sql(self.cluster.primary(), "select count(*) from pg_stat_ssl join pg_stat_activity using "
                                 "(pid) where client_addr is not null and not ssl")
        assert clear == "0", f"{clear} connections in clear"

    def keeps_its_superuser_to_its_nodes(self) -> None:
        """From another host the superuser is refused even with the right password."""
        secrets = self.vault()
        ways = [(self.cluster.vip, 9999), (self.cluster.vip, 5000), (self.cluster.vip, 5001),
                *((node.address, 5432) for node in self.cluster.nodes)]
        for user, password in (("ledger", LEDGER_PASSWORD), ("postgres", secrets["pgmahout_postgres_password"])):
            for host, port in ways:
                done = run(*self.cluster.argv(
                    "run", "--", "env", f"PGPASSWORD={password}", "psql", "-XAtwc", "select 'in'",
                    f"host={host} port={port} user={user} dbname=ledger connect_timeout=10 sslmode=require"))
                assert (done.stdout.strip() == "in") == (user == "ledger"), f"{user} at {host}:{port}: {done.stdout}"

    def keeps_its_secrets_on_its_nodes(self) -> None:
        """Unprivileged users of a node can neither read secrets nor run privileged commands."""
        words = "\n".join(self.secrets().values())
        name = self.cluster.primary()

        def readable_by(user: str) -> str:
            argv = self.cluster.argv("exec", name, "--", "runuser", "-u", user, "--", "python3", "-c", SEARCH)
            return subprocess.run(argv, input=words, check=True, capture_output=True, text=True, timeout=HANGS).stdout

        assert "/.pgpass" in readable_by("root"), "the search does not even find what is there"
        seen = readable_by("nobody").split()
        assert not seen, f"everybody reads secrets in {seen}"
        for order in ORDERS:
            done = run(*self.cluster.argv("exec", name, "--", "runuser", "-u", "nobody", "--", *order))
            assert done.returncode != 0, f"everybody may order {' '.join(order)}"

    def is_used(self) -> None:
        """Rows, a failover, and a server that comes back."""
        made = f"create table words as select '{ROW}-' || n as word from generate_series(1, 20000) n"
        answer = self.ask(self.cluster.vip, 9999, "sslmode=require", made)
        assert "SELECT 20000" in answer, answer
        assert ROW in self.ask(self.cluster.vip, 9999, "sslmode=require", "select word from words"), "no rows"
        first = self.cluster.primary()
        with self.writing("failover") as notes:
            self.cluster.lab("kill", first)
            down = time.monotonic()
            assert wait_for(lambda: max(receipts.read(notes).acknowledged.values()) > down + 1, HANGS), "no writes again"
        self.cluster.lab("boot", first)
        wrong = health.wait_healthy(self.cluster, HANGS)
        assert not wrong, f"not well: {'; '.join(wrong)}"

    def shows_nothing(self) -> None:
        """No password, no key, no row: and the search finds what is there."""
        sent = f"import socket; socket.create_connection(('10.0.0.182', 22)).sendall(b'{IN_CLEAR}')"
        self.cluster.on("postgres1", "python3", "-c", sent)
        self.capturing.close()
        frames = self.frames.read_bytes()
        print(f"      {len(frames) / 1e6:.0f} MB", flush=True)
        assert IN_CLEAR.encode() in frames, "not even what was sent in clear was captured"
        assert ROW.encode() not in frames, "rows travel in clear"
        for name, secret in self.secrets().items():
            shown = [word for word in (secret.encode(), base64.b64encode(secret.encode())) if word in frames]
            assert not shown or name in SHOWN_BY_PGPOOL, f"{name} travels in clear"

    def gets_other_passwords(self) -> None:
        """All of the cluster's own, with a new authority."""
        old, primary = self.vault(), self.cluster.primary()
        with self.writing("passwords"):
            done = run(PGMAHOUT, "passwords", "--new", "--watchdog", "-i", self.cluster.inventory)
            assert done.returncode == 0, done.stdout
            play_site(self.cluster)
        assert self.cluster.primary() == primary, "Pgpool-II took the primary for lost"
        new = self.vault()
        assert {name for name in old if old[name] == new[name]} == set(LEFT)
        self.authority.write_text(new["pgmahout_tls_ca"], "utf-8")
        self.knows_its_servers()

    def certify(self, name: str, signer: str | None, *extensions: str) -> Path:
        """Writes NAME.pem and NAME.key where the manual expects them."""
        directory = self.scratch / "certificates"
        directory.mkdir(exist_ok=True)
        signed = ("-CA", directory / f"{signer}.pem", "-CAkey", directory / f"{signer}.key") if signer else ()
        done = run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "365", "-subj", f"/CN={name}",
                   *signed, *(word for extension in extensions for word in ("-addext", extension)),
                   "-out", directory / f"{name}.pem", "-keyout", directory / f"{name}.key")
        assert done.returncode == 0, done.stdout
        return directory / f"{name}.pem"

    def gets_the_users_certificates(self) -> None:
        """By the manual's own lines, from a company's CA that signs through an intermediate one."""
        authorities = self.certify("ca", None)
        root = authorities.read_text("ascii")
        intermediate = self.certify("intermediate", "ca").read_text("ascii")
        for node in self.cluster.nodes:
            chain = self.certify(node.name, "intermediate", "basicConstraints=CA:FALSE",
                                 f"subjectAltName=IP:{node.address},IP:{self.cluster.vip}")
            chain.write_text(chain.read_text("ascii") + intermediate, "ascii")
        manual = (ROOT / "docs/security.md").read_text("utf-8")
        lines = next(block for block in manual.split("```") if block.startswith("yaml\npgmahout_tls_ca:"))
        (self.cluster.inventory / "group_vars/postgres/zz_names.yml").write_text(lines.removeprefix("yaml"), "utf-8")
        primary = self.cluster.primary()
        with self.writing("own"):
            authorities.write_text(root + self.authority.read_text("utf-8"), "ascii")
            play_site(self.cluster)
        assert self.cluster.primary() == primary, "the primary was taken for lost"
        self.authority.write_text(root, "utf-8")
        self.knows_its_servers()
        site.verified(self.cluster)


@pytest.fixture(scope="module")
def encrypted(cluster):
    with ExitStack() as capturing:
        yield Encrypted(cluster, capturing)


@stories(tls=(kinds.INITIAL, (
    Encrypted.is_watched, Encrypted.knows_its_servers, Encrypted.keeps_its_superuser_to_its_nodes, Encrypted.keeps_its_secrets_on_its_nodes,
    Encrypted.gets_other_passwords, Encrypted.is_used, Encrypted.shows_nothing, Encrypted.gets_the_users_certificates)))
def test_encryption(encrypted, step):
    step(encrypted)
