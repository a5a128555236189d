"""`psql` and `connection-string` against a real server on the loopback device, which stands in for the client endpoint."""
import json
import os
import shutil
import socket
import subprocess
import tempfile
from pathlib import Path

import pytest
from standins import inventory_of

USAGE, REFUSED = 2, 4
PASSWORD = "it's \"odd\": $HOME \\ 100% & ü"
WHO = "SELECT current_user, current_database(), ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"
SERVER = """
for name in ca other; do openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=$name -keyout $name.key -out $name.crt; done
PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1):$PATH
initdb --no-sync --encoding=UTF8 --auth-host=scram-sha-256 data
openssl req -x509 -CA ca.crt -CAkey ca.key -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=server \\
  -addext subjectAltName=IP:127.0.0.1 -keyout data/server.key -out data/server.crt
pg_ctl -D data -l log -o "-p $1 -k $PWD -c ssl=on -c listen_addresses=127.0.0.1" start
psql -h "$PWD" -p "$1" -v ON_ERROR_STOP=1 -v password="$2" <<'END'
CREATE ROLE "my app" LOGIN PASSWORD :'password'; CREATE DATABASE shop; CREATE DATABASE first;
END"""


@pytest.fixture(scope="module")
def server():
    """Its directory, which also holds the inventory."""
    with tempfile.TemporaryDirectory() as name, socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
        free.close()
        folder = Path(name)
        shutil.chown(folder, "postgres")
        as_postgres = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "env", "-C", folder, f"HOME={folder}", "sh", "-ec"]
        try:
            subprocess.run([*as_postgres, SERVER, "sh", str(port), PASSWORD], check=True)
            settings = {"pgmahout_entry_address": "127.0.0.1", "pgmahout_haproxy": True, "pgmahout_write_port": port, "pgmahout_tls": "required",
                        "pgmahout_tls_ca": (folder / "ca.crt").read_text(), "pgmahout_tls_ca_key": (folder / "ca.key").read_text(),
                        "pgmahout_superuser_from_network": False, "pgmahout_users": [{"name": "my app", "password": PASSWORD}],
                        "pgmahout_databases": [{"name": "first"}, {"name": "shop", "owner": "my app"}]}
            lines = "".join(f"    {key}: {json.dumps(value)}\n" for key, value in settings.items())
            (folder / "hosts.yml").write_text(inventory_of(settings=lines).replace("    pgmahout_vip: 192.0.2.100\n", ""), "utf-8")
            yield folder
        finally:
            subprocess.run([*as_postgres, "kill -QUIT $(head -n 1 data/postmaster.pid)"], check=False)


@pytest.fixture
def typed(pgmahout, server, tmp_path):
    def run(command, *words, code=0, **environment):
        done = subprocess.run([pgmahout, command, "-i", server / "hosts.yml", *words], cwd=tmp_path, env=os.environ | environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60, check=False)
        assert done.returncode == code, done.stderr
        return done.stdout + done.stderr
    return run


def test_psql_logs_in_to_the_users_own_database(typed):
    assert typed("psql", "-c", WHO, "--", "-XAt", PGPASSWORD="of another cluster") == "my app|shop|t\n"
    assert typed("psql", "-d", "first", "--", "-XAtc", WHO) == "my app|first|t\n"


def test_the_password_is_in_no_argument_variable_or_file(typed, tmp_path):
    seen = typed("psql", "-c", r"\! tr '\0' ' ' </proc/$PPID/cmdline; cat /proc/$PPID/environ; ls -l /proc/$PPID/fd", TMPDIR=str(tmp_path))
    assert "sslmode=verify-full" in seen and "memfd" in seen and "odd" not in seen and not list(tmp_path.iterdir())


def test_no_other_host_gets_the_password(typed):
    assert "no password supplied" in typed("psql", "-c", r'\connect -reuse-previous=on "host=localhost sslmode=require"', "--", "-w", code=1)


def test_the_strings_of_status_name_the_first_database(typed):
    assert "dbname=first" in typed("status", "--connect")


def test_psql_ends_with_its_own_exit_code(typed):
    assert "division by zero" in typed("psql", "-c", "SELECT 1 / 0", code=1)
    assert "apt install postgresql-client" in typed("psql", code=5, PATH="/nowhere")


def test_psql_refuses_a_server_of_another_cluster(typed, server, tmp_path):
    (tmp_path / "other.json").write_text(json.dumps({"pgmahout_tls_ca": (server / "other.crt").read_text(),
                                                     "pgmahout_tls_ca_key": (server / "other.key").read_text()}))
    assert "certificate verify failed" in typed("psql", "-e", "@other.json", "-c", WHO, code=USAGE)


@pytest.mark.parametrize("driver, client", [("url", 'psql "$(cat "$0")"'), ("libpq", 'psql "$(cat "$0")"'), ("pgx", 'psql "$(cat "$0")"'),
                                            ("env", 'set -a; . "$0"; psql'), ("env", '. "$0"; psql "$DATABASE_URL"')])
def test_the_string_is_ready(typed, tmp_path, driver, client):
    """Also in another directory."""
    (tmp_path / "string").write_text(typed("connection-string", driver, "--with-password", "--ca-file", "the ca.crt"), "utf-8")
    assert subprocess.run(["sh", "-ec", client + ' -XAtwc "$1"', tmp_path / "string", WHO], cwd="/", stdout=subprocess.PIPE, text=True,
                          check=True).stdout == "my app|shop|t\n"


@pytest.mark.parametrize("driver", ["url", "libpq", "jdbc", "npgsql", "pgx", "node", "asyncpg", "env"])
def test_no_secret_unless_it_is_asked_for(typed, tmp_path, driver):
    said = typed("connection-string", driver)
    assert "odd" not in said and "--with-password" in said and "--ca-file" in said and not list(tmp_path.iterdir())


def test_no_file_is_overwritten(typed, tmp_path):
    for _ in range(2):
        typed("connection-string", "--ca-file", "ca.crt")
    assert "PRIVATE" not in (tmp_path / "ca.crt").read_text()
    (tmp_path / "ca.crt").write_text("mine")
    assert "is not this cluster's CA" in typed("connection-string", "--ca-file", "ca.crt", code=REFUSED)
    assert (tmp_path / "ca.crt").read_text() == "mine"


@pytest.mark.parametrize("words, said", [(("--pooled", "-e", "pgmahout_pgbouncer=false"), "no PgBouncer"),
                                         (("--pooled", "-U", "stranger"), "does not admit stranger"), (("-U", "postgres"), "sudo -u postgres psql"),
                                         (("-U", "stranger", "--with-password"), "does not have the password of stranger")])
def test_what_cannot_work_is_refused(typed, words, said):
    assert said in typed("connection-string", *words, code=REFUSED)
