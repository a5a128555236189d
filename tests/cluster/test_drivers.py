"""What applications meet, by the drivers that they use.

Each driver writes with the strings that pgmahout prints, and a second time with its defaults. A third client of each
pauses in the middle of a large answer while the ports are checked. Then come the faults, each once more after a reload
of HAProxy. With the printed strings every driver must write again by itself, and no acknowledged row may be missing.
Seconds are printed and judge nothing; a driver with its defaults may hang, which is printed too.
"""

import json
import time
from contextlib import ExitStack

import pytest
from driverlib import ports
from driverlib.clients import DRIVERS, PLAIN, WORKPLACE, Client, build, expect_writes, printed, running
from driverlib.faults import FAULTS
from failoverlib import kinds
from failoverlib.cluster import DEFAULT_POOLS, HANGS, LEDGER_PASSWORD, Cluster, run, wait_for
from steps import is_healthy

# Small machines have pools that fill quickly.
SETTINGS = DEFAULT_POOLS + "pgmahout_memory_mb: 2048\n"
# How long a driver with its defaults is waited for.
PATIENCE = 20.0
READERS_PAUSE = 600
# Their printed strings limit the time of a statement, which a pausing reader must not do.
WITH_STATEMENT_LIMIT = ("asyncpg", "pgjdbc", "node-postgres")
# The first row of a pausing client is answered with more than all buffers on the way hold, once `paused` has a row.
TABLES = """drop table if exists written, paused;
create table written (client text, id int);
create table paused ();
grant all on written, paused to ledger;
create or replace function ballast(client text) returns text language plpgsql as $$ begin
  if client not like '%pausing%' or (select count(*) from written w where w.client = $1) > 1 then return ''; end if;
  while not exists (select from paused) loop perform pg_sleep(0.2); end loop;
  return repeat('x', 24000000);
end $$"""
USERS = [{"name": "ledger", "password": LEDGER_PASSWORD}, {"name": "odd", "password": ports.ODD_PASSWORD}]
PORT_CHECKS = (ports.own_rows_are_seen, ports.odd_password_works, ports.certificates_are_verified,
               ports.full_pool_refuses, ports.full_server_stays_primary, ports.two_claims_close_the_port,
               ports.second_primary_gets_nobody, ports.standby_holds_back_its_no)


def authority(name: str) -> str:
    """Makes a certificate authority in a directory of that name, unless it is there. Returns its settings."""
    directory = WORKPLACE / name
    certificate, key = directory / "ca.crt", directory / "ca.key"
    directory.mkdir(exist_ok=True)
    if not certificate.exists():
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "3650",
            "-subj", f"/CN={name}", "-out", certificate, "-keyout", key)
    return (f"pgmahout_tls_ca: {json.dumps(certificate.read_text('ascii'))}\n"
            f"pgmahout_tls_ca_key: {json.dumps(key.read_text('ascii'))}\n")


class Applications:
    """The clients of one run."""

    def __init__(self, cluster: Cluster, stack: ExitStack) -> None:
        self.cluster = cluster
        self.stack = stack
        self.strings = printed(cluster)
        self.told = stack.enter_context(running(Client(cluster, name, "printed", self.strings) for name in DRIVERS))
        self.plain = stack.enter_context(running(Client(cluster, name, "plain", PLAIN) for name in DRIVERS))
        self.writers = self.told + self.plain
        self.pausing: list[Client] = []
        self.paused_at = 0.0

    def waiting(self, event: str) -> int:
        return int(self.cluster.sql(self.cluster.primary(), "select count(*) from pg_stat_activity "
                                                            f"where usename = 'ledger' and wait_event = '{event}'"))

    def readers_pause(self) -> None:
        self.pausing = self.stack.enter_context(running(
            Client(self.cluster, name, "pausing", PLAIN if name in WITH_STATEMENT_LIMIT else self.strings)
            for name in DRIVERS))
        assert wait_for(lambda: self.waiting("PgSleep") == len(DRIVERS), HANGS), "not all have asked"
        for client in self.pausing:
            client.pause()
        self.cluster.psql(self.cluster.primary(), "ledger", "insert into paused default values")
        assert wait_for(lambda: self.waiting("ClientWrite") == len(DRIVERS), HANGS), "the server waits for too few"
        self.paused_at = time.monotonic()

    def readers_get_all(self) -> None:
        time.sleep(max(0.0, self.paused_at + READERS_PAUSE - time.monotonic()))
        assert self.waiting("ClientWrite") == len(DRIVERS), "the server has given up a reader"
        print(f"      after {time.monotonic() - self.paused_at:.0f} s", flush=True)
        for client in self.pausing:
            client.resume()
        expect_writes(self.pausing)
        for client in self.pausing:
            client.stop()
            assert client.told[0][2] == "ok 1", f"{client} was cut off: {client.told[0][2]}"

    def suffer(self, fault: str, reloaded: bool) -> None:
        """Prints for each driver how long it could not write, and the errors that it got."""
        if reloaded:
            self.cluster.everywhere(lambda host: self.cluster.on(host, "systemctl", "reload", "pgmahout-proxy"))
            time.sleep(2)  # the old workers keep the sessions, and check no server any more
        begun = time.monotonic()
        with FAULTS[fault](self.cluster):
            after = time.monotonic()
            expect_writes(self.told)
            wait_for(lambda: all(client.written_since(after) for client in self.plain), PATIENCE)
            ended = time.monotonic()
            hanging = [client for client in self.plain if not client.written_since(after)]
        for told, plain in zip(self.told, self.plain):
            usual = "it hangs" if plain in hanging else f"{plain.gap(begun, ended):.1f} s ({plain.errors(begun, ended)})"
            print(f"      {told.driver:14} {told.gap(begun, ended):5.1f} s ({told.errors(begun, ended)}); "
                  f"by default {usual}", flush=True)
        for client in hanging:
            client.stop()
            client.start()

    def nothing_is_lost(self) -> None:
        """A row that a demoted server had acknowledged would be missing too."""
        acknowledged = set().union(*(client.acknowledged() for client in self.writers + self.pausing))
        rows = self.cluster.psql(self.cluster.primary(), "ledger", "select client, id from written").splitlines()
        missing = acknowledged - {tuple(row.split("|")) for row in rows}
        assert not missing, f"{len(missing)} of {len(acknowledged)} rows are missing: {sorted(missing)[:5]}"
        print(f"      {len(acknowledged)} acknowledged rows", flush=True)


def with_an_authority() -> Cluster:
    build()
    authority("foreign")
    return kinds.reference(SETTINGS + authority("ours") + f"pgmahout_users: {json.dumps(USERS, ensure_ascii=False)}\n")


pytestmark = pytest.mark.cluster(kinds.Kind(with_an_authority, kinds.deploy, "drivers"))


@pytest.fixture(scope="module")
def started(cluster):
    cluster.psql(cluster.primary(), "ledger", TABLES)
    with ExitStack() as stack:
        yield Applications(cluster, stack)


@pytest.fixture
def applications(started, cluster):
    expect_writes(started.writers, 60)
    yield started
    is_healthy(cluster)


def test_readers_pause(applications):
    applications.readers_pause()


@pytest.mark.parametrize("check", PORT_CHECKS)
def test_ports(cluster, applications, check):
    check(cluster, applications.writers)


def test_readers_get_all(applications):
    applications.readers_get_all()


def test_silence_means_no(cluster, applications):
    ports.silence_means_no(cluster, applications.writers)


@pytest.mark.parametrize("reloaded", (False, True), ids=("at first", "after a reload"))
@pytest.mark.parametrize("fault", FAULTS)
def test_fault(applications, fault, reloaded):
    applications.suffer(fault, reloaded)


def test_nothing_is_lost(applications):
    applications.nothing_is_lost()
