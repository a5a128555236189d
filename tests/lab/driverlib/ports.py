"""What the ports promise while the primary stays where it is. Each check gets the clients that are writing."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager

from driverlib.clients import DRIVERS, PLAIN, PYTHON, SOURCES, WORKPLACE, Client, expect_writes, printed, running
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, Cluster, Failed, run, wait_for
from failoverlib.operations import pgmahout

# Two of the health checks of Pgpool-II, and the attempts of the guards to repair it.
FULL_SECONDS = 70
# Pgpool-II has 64 sessions on a machine of 2 GiB, and one of them refuses. Monitoring may hold another.
FIRST_REFUSED = ("63", "64")
# SCRAM normalises each of these: a no-break space, an ellipsis, a full-width letter and a decomposed accent.
ODD_PASSWORD = "Wait\u00a0\u2026\uff21cafe\u0301"
LIAR = """
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
class Yes(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
    def log_message(self, *_): pass
ThreadingHTTPServer(("", 8008), Yes).serve_forever()
"""
ASK_OFTEN = """
import http.client, time
for _ in range(150):
    guard = http.client.HTTPConnection("localhost", 8008)
    guard.request("GET", "/primary")
    print(guard.getresponse().status)
    time.sleep(0.02)
"""
# Asks a question that may be held back, then an ordinary one. Prints the answers in the order of their arrival.
ASK_TWO = """
import http.client, threading, time
def ask(path):
    guard = http.client.HTTPConnection("localhost", 8008)
    guard.request("GET", path)
    print(path, guard.getresponse().status, flush=True)
threading.Thread(target=ask, args=("/primary?wait=1s",)).start()
time.sleep(0.1)
ask("/replica")
"""
# Opens sessions until one fails, prints why, and keeps the others until its input ends.
FILL = """
import psycopg, sys, time
held = []
try:
    while True:
        begun = time.monotonic()
        held.append(psycopg.connect(sys.argv[1] + " connect_timeout=60"))
except psycopg.OperationalError as error:
    print(f"session {len(held) + 1} after {time.monotonic() - begun:.2f} s:", *str(error).split(), flush=True)
sys.stdin.read()
"""


def expect(truth: bool, message: str) -> None:
    if not truth:
        raise Failed(message)


def as_client(cluster: Cluster, *words: object) -> list[str]:
    return cluster.argv("run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", *words)


def at_port(port: int) -> str:
    return PLAIN["libpq"].replace("5000", str(port))


def is_let_in(cluster: Cluster) -> bool:
    return run(*as_client(cluster, "psql", "-Xc", "select", at_port(5000) + " connect_timeout=10")).returncode == 0


@contextmanager
def undisturbed(clients: list[Client]) -> Iterator[None]:
    """The clients keep their sessions and write on."""
    begun = time.monotonic()
    yield
    expect_writes(clients)
    for client in clients:
        errors = client.errors(begun, time.monotonic())
        expect(not errors, f"{client} got errors: {errors}")


def own_rows_are_seen(cluster: Cluster, _: list[Client]) -> None:
    """By another session right after each was written."""
    for port in (5000, 9999):
        done = run(*as_client(cluster, PYTHON, SOURCES / "read_back.py", f"port {port}", at_port(port)))
        expect(done.stdout.strip() == "0", f"port {port}: rows were missing: {done.stdout}")


def odd_password_works(cluster: Cluster, _: list[Client]) -> None:
    for port in (5000, 9999):
        done = run(*as_client(cluster, f"PGPASSWORD={ODD_PASSWORD}", "psql", "-Xc", "select", at_port(port) + " user=odd"))
        expect(done.returncode == 0, f"port {port}: {done.stdout}")


def certificates_are_verified(cluster: Cluster, _: list[Client]) -> None:
    """With the strings for pgmahout_tls: required, every driver accepts the cluster's authority and no other."""
    strings = printed(cluster, "-e", "pgmahout_tls=required")
    with running(Client(cluster, name, "verifying", strings, WORKPLACE / "ours") for name in DRIVERS) as clients:
        expect_writes(clients, 60)
    with running(Client(cluster, name, "misled", strings, WORKPLACE / "foreign") for name in DRIVERS) as clients:
        for client in clients:
            wait_for(lambda client=client: bool(client.errors(0, time.monotonic()) or client.acknowledged()), HANGS)
            expect(bool(client.errors(0, time.monotonic())) and not client.acknowledged(),
                   f"{client} did not refuse: {client.told[-3:]}")


@contextmanager
def filled(cluster: Cluster, port: int) -> Iterator[str]:
    with subprocess.Popen(as_client(cluster, PYTHON, "-c", FILL, at_port(port)), text=True, stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        refusal = process.stdout.readline().strip()
        print(f"      port {port}, {refusal}", flush=True)
        yield refusal


def full_pool_refuses(cluster: Cluster, clients: list[Client]) -> None:
    with undisturbed(clients), filled(cluster, 9999) as refusal:
        expect(refusal.startswith("session") and "timeout" not in refusal, "the client was not refused")
        expect(refusal.split()[1] in FIRST_REFUSED, "the pool's size does not follow the memory")
        said = pgmahout(cluster, "status").said
        expect("accepts no more clients" in said, f"status does not name it: {said}")


def full_server_stays_primary(cluster: Cluster, clients: list[Client]) -> None:
    with undisturbed(clients), filled(cluster, 5000) as refusal:
        expect("connection slots" in refusal or "too many clients" in refusal, "PostgreSQL's words did not arrive")
        time.sleep(FULL_SECONDS)


def two_claims_close_the_port(cluster: Cluster, clients: list[Client]) -> None:
    """A standby says at port 8008 that it is the primary."""
    host = cluster.others(cluster.primary(), cluster.leader())[0]
    with undisturbed(clients):
        cluster.on(host, "systemctl", "stop", "pgmahout-guard")
        cluster.on(host, "systemd-run", "--collect", "--unit=liar", "python3", "-c", LIAR)
        try:
            expect(wait_for(lambda: not is_let_in(cluster), 30), "new sessions are let in")
            expect(not any(is_let_in(cluster) for _ in range(10)), "some new sessions are let in")
        finally:
            cluster.on(host, "sh", "-c", "systemctl stop liar; systemctl start pgmahout-guard")
        expect(wait_for(lambda: is_let_in(cluster), HANGS), "the port stays closed")


def second_primary_gets_nobody(cluster: Cluster, clients: list[Client]) -> None:
    """A standby is promoted by hand. Its guard stops it in the end."""
    host = cluster.others(cluster.primary(), cluster.leader())[0]
    with undisturbed(clients):
        cluster.sql(host, "select pg_promote(false)")
        said = cluster.on(host, "python3", "-c", ASK_OFTEN)
        expect(set(said.split()) <= {"404", "503"} and bool(said), f"it claimed to be the primary: {said}")


def standby_holds_back_its_no(cluster: Cluster, _: list[Client]) -> None:
    """Meanwhile it answers other checks."""
    said = cluster.on(cluster.others(cluster.primary())[0], "python3", "-c", ASK_TWO).split()
    expect(said == ["/replica", "200", "/primary?wait=1s", "404"], f"it answered: {said}")


def silence_means_no(cluster: Cluster, clients: list[Client]) -> None:
    """The primary's guard hangs, and port 8008 with it."""
    guard = (cluster.primary(), "systemctl", "kill", "pgmahout-guard")
    cluster.on(*guard, "--signal=STOP")
    try:
        expect(wait_for(lambda: not is_let_in(cluster), 60), "new sessions are let in")
    finally:
        cluster.on(*guard, "--signal=CONT")
    expect_writes(clients)
