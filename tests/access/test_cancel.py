"""A client cancels its query over a second connection, which must reach the same server."""
import functools
import hashlib
import hmac
import itertools
import os
import re
import shutil
import socket
import struct
import subprocess
from base64 import b64decode, b64encode
from pathlib import Path

import pytest
from node import CLIENTS, DATA, NODES, PASSWORD, PROXIED, Guards, run, wait_until

pytestmark = pytest.mark.apart
SOURCES = Path(__file__).resolve().parent / "cancel"
WORKPLACE = SOURCES.parents[2] / "build/drivers"
AT_STANDBY = "SELECT 1 / (inet_server_port() = 5003)::int"
CANCEL_REQUEST = 80877102
DRIVERS = {
    "psycopg": ("/usr/bin/python3", SOURCES / "cancel.py", "psycopg"),
    "psycopg2": ("/usr/bin/python3", SOURCES / "cancel.py", "psycopg2"),
    "asyncpg": ("/usr/bin/python3", SOURCES / "cancel.py", "asyncpg"),
    "pgjdbc": ("java", "-cp", f"{WORKPLACE}:/usr/share/java/postgresql.jar", "Cancel"),
    "pgx": (WORKPLACE / "cancel",),
    "node-postgres": ("env", f"NODE_PATH={WORKPLACE}/node_modules", "node", SOURCES / "cancel.js"),
    "PHP": ("php", SOURCES / "cancel.php"),
    "Ruby pg": ("ruby", SOURCES / "cancel.rb"),
}
# These close the connection of a cancel without waiting for the server.
HASTY = ("by hand", "node-postgres")


@pytest.fixture(scope="module")
def cluster(standing):
    standing.add_standbys()
    standing.configure(postgresql_hba=[])
    wait_until(lambda: not standing.refusal(CLIENTS[0], 5001, "ann", sslmode="disable", statement=AT_STANDBY), "5001 leads to a standby")
    yield standing
    Guards.standbys = ()


def sleepers(node):
    places = [(), *(("-h", f"{DATA}-{address}", "-p", "5003") for address in list(NODES.values())[1:])]
    return sum(int(node.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'", *place)) for place in places)


def skip_where_pgbouncer_crashes(port, client):
    release = tuple(map(int, re.search(r"(\d+)\.(\d+)", run(shutil.which("pgbouncer"), "--version").stdout).groups()))
    if port == 6432 and client in HASTY and (1, 18) <= release < (1, 21):
        pytest.skip("this PgBouncer crashes from it, which is why init leaves it off")


def messages(connection):
    stream = connection.makefile("rb")
    while head := stream.read(5):
        yield head[:1], stream.read(struct.unpack("!i", head[1:])[0] - 4)


def send(connection, kind, body):
    connection.sendall(kind + struct.pack("!i", len(body) + 4) + body)


def log_in(connection):
    """By SCRAM. Returns the key with which the session's queries are cancelled, and its further messages."""
    send(connection, b"", struct.pack("!i", 3 << 16) + b"user\0ann\0database\0shop\0\0")
    answers = messages(connection)
    next(answers)
    first = b"n=,r=nonce"
    send(connection, b"p", b"SCRAM-SHA-256\0" + struct.pack("!i", len(first) + 3) + b"n,," + first)
    challenge = next(answers)[1][4:]
    nonce, salt, rounds = (part[2:] for part in challenge.split(b","))
    key = hmac.digest(hashlib.pbkdf2_hmac("sha256", PASSWORD.encode(), b64decode(salt), int(rounds)), b"Client Key", "sha256")
    last = b"c=biws,r=" + nonce
    signature = hmac.digest(hashlib.sha256(key).digest(), b",".join((first, challenge, last)), "sha256")
    send(connection, b"p", last + b",p=" + b64encode(bytes(one ^ other for one, other in zip(key, signature))))
    return dict(itertools.takewhile(lambda message: message[0] != b"Z", answers))[b"K"], answers


@pytest.mark.parametrize("port", (5432, *PROXIED))
def test_a_client_that_closes_the_cancel_at_once(cluster, port):
    skip_where_pgbouncer_crashes(port, "by hand")
    for _ in range(5):
        with socket.create_connection((CLIENTS[0], port), timeout=20) as connection:
            key, answers = log_in(connection)
            send(connection, b"Q", b"SELECT pg_sleep(60)\0")
            wait_until(lambda: sleepers(cluster) == 1, "the query runs")
            with socket.create_connection((CLIENTS[0], port)) as second:
                send(second, b"", struct.pack("!i", CANCEL_REQUEST) + key)
            assert b"C57014" in next(body for kind, body in answers if kind == b"E")
            send(connection, b"X", b"")


@functools.cache
def build_drivers():
    """The suite's command has fetched node-postgres, because these namespaces have no way out."""
    WORKPLACE.mkdir(parents=True, exist_ok=True)
    run("javac", "-d", WORKPLACE, SOURCES / "Cancel.java")
    run("env", "GO111MODULE=off", "GOPATH=/usr/share/gocode", "go", "build", "-o", WORKPLACE / "cancel", SOURCES / "cancel.go")


@pytest.mark.parametrize("port", (5432, *PROXIED))
@pytest.mark.parametrize("driver", DRIVERS)
def test_drivers_cancel(cluster, driver, port):
    """Each program starts a query of a minute, cancels it when it reads a line, and prints the SQLSTATE."""
    skip_where_pgbouncer_crashes(port, driver)
    build_drivers()
    where = {"PGHOST": CLIENTS[0], "PGPORT": str(port), "PGUSER": "ann", "PGDATABASE": "shop", "PGPASSWORD": PASSWORD}
    with subprocess.Popen(DRIVERS[driver], env=os.environ | where, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as program:
        wait_until(lambda: sleepers(cluster) == 1 or program.poll() is not None, "the query runs")
        assert program.communicate("\n", timeout=20)[0].strip() == "57014"
    assert sleepers(cluster) == 0
