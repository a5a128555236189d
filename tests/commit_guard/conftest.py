"""A primary with the commit guard, and its standby, of each major version."""
import shutil
import socket
import subprocess
import time
from contextlib import closing, suppress
from pathlib import Path

import psycopg2
import pytest
from this_machine import BIN, POSTGRESQL

OTHERS = Path("/var/cache/pgmahout-lab")
AS_POSTGRES = ("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups")


def pytest_addoption(parser):
    parser.addoption("--majors", default=str(POSTGRESQL), help="of PostgreSQL, with commas; others than this machine's need micromamba")
    parser.addoption("--library", type=Path, help="in place of the build's")


def pytest_generate_tests(metafunc):
    if "programs" in metafunc.fixturenames:
        metafunc.parametrize("programs", metafunc.config.getoption("--majors").split(","), indirect=True, scope="module")


@pytest.fixture(scope="module")
def programs(request):
    if request.param == str(POSTGRESQL):
        return Path(BIN)
    place = OTHERS / f"postgresql-{request.param}"
    if not (place / "bin/postgres").exists():
        subprocess.run(["micromamba", "create", "-qy", "-p", place, "-c", "conda-forge", f"postgresql={request.param}"], check=True)
    return place / "bin"


def wait_until(is_so, seconds=20):
    limit = time.monotonic() + seconds
    while not is_so():
        assert time.monotonic() < limit
        time.sleep(0.02)


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


class Pair:
    wait_until = staticmethod(wait_until)

    def __init__(self, programs, top, library):
        self.programs, self.top, self.port, self.running = programs, top, free_port(), set()
        shutil.copy(library, top / "commit_guard.so")
        shutil.chown(top, "postgres")
        self.run("initdb", "--no-sync", "-A", "trust", "-U", "postgres", "primary")
        self.start("primary", f"port={self.port}", "listen_addresses='127.0.0.1,127.0.3.1'")
        self.sql("CREATE TABLE kept (id int PRIMARY KEY)")
        self.copy("standby")
        self.start("standby")
        self.set(synchronous_standby_names="ANY 1 (second, third)")
        wait_until(lambda: self.sql("SELECT sync_state FROM pg_stat_replication") == "quorum")
        (top / "commits_wait").write_text(str(self.sql("SELECT system_identifier FROM pg_control_system()")))

    def run(self, program, *words):
        done = subprocess.run([*AS_POSTGRES, self.programs / program, *words], cwd=self.top, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr + "".join(log.read_text() for log in self.top.glob("*.log"))

    def copy(self, name, name_at_primary="second"):
        self.run("pg_basebackup", "-D", name, "-c", "fast", "--no-sync", "-R", "-d",
                 f"host=127.0.0.1 port={self.port} user=postgres application_name={name_at_primary}")
        with (self.top / name / "postgresql.conf").open("a") as file:
            file.write(f"port={free_port()}\n")

    def start(self, name, *lines, is_node=True):
        if is_node:
            lines += (f"shared_preload_libraries='{self.top}/commit_guard.so'", f"pgmahout.data_directory='{self.top}/{name}'",
                      f"pgmahout.state_directory='{self.top}'", "pgmahout.nodes='/first=127.0.0.1/second=127.0.0.1/third=127.0.0.3'",
                      "pgmahout.strict=on", "fsync=off", "max_prepared_transactions=5", "wal_level=logical", "wal_keep_size=100MB",
                      f"unix_socket_directories='{self.top}'")
        with (self.top / name / "postgresql.conf").open("a") as file:
            file.writelines(f"{line}\n" for line in lines)
        self.running.add(name)
        self.run("pg_ctl", "-D", name, "-l", f"{name}.log", "start")

    def stop(self, name, mode="immediate"):
        self.running.discard(name)
        self.run("pg_ctl", "-D", name, "-m", mode, "stop")

    def connect(self, host="127.0.0.1"):
        session = psycopg2.connect(host=host, port=self.port, user="postgres")
        session.autocommit = True
        return session

    def sql(self, statement):
        with closing(self.connect()) as session, session.cursor() as cursor:
            cursor.execute(statement)
            return (cursor.fetchone() or [None])[0] if cursor.description else None

    def set(self, **parameters):
        loaded = self.sql("SELECT pg_conf_load_time()")
        for name, value in parameters.items():
            self.sql(f"ALTER SYSTEM SET {name} = '{value}'")
        self.sql("SELECT pg_reload_conf()")
        wait_until(lambda: self.sql("SELECT pg_conf_load_time()") != loaded)

    def waiting(self):
        return self.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")

    def rows(self):
        return self.sql("SELECT count(*) FROM kept")


@pytest.fixture
def pair(programs, here, build, pytestconfig):
    made = Pair.__new__(Pair)
    try:
        made.__init__(programs, here, pytestconfig.getoption("--library") or build / "tools/commit_guard.so")
        yield made
    finally:
        for name in list(getattr(made, "running", ())):
            with suppress(AssertionError):
                made.stop(name)
