"""Obstacles to site.yml on a node: real directories and files, with stand-ins for server programs."""
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from unittest import mock

import pytest

ROOT = Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(ROOT / "roles/cluster_state/module_utils"))
import pgmahout_obstacles as obstacles  # noqa: E402  # pylint: disable=wrong-import-position,import-error

US, SOMEBODY = 54321, 54322  # PostgreSQL's user, and another
OURS = "# PostgreSQL, rendered by pgmahout: change the inventory, not this file.\n"
CONTROL = """#!/bin/sh
echo "Latest checkpoint's NextOID:          $(cat "$2/next")"
"""
Wanted = dict[str, object]


def folder(path: Path, owner: int = 0, mode: int = 0o755) -> Path:
    path.mkdir(parents=True, exist_ok=True)
    path.chmod(mode)
    os.chown(path, owner, owner)
    return path


def file(path: Path, text: str = "x", owner: int = US, mode: int = 0o600) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(mode)
    os.chown(path, owner, owner)
    return path


def cluster(here: Path, name: str = "15/main", next_object: int = 24576, conf: str = "", port: int = 5432) -> Path:
    """One of postgresql-common, stopped, with its data."""
    data = here / "var" / name
    file(data / "PG_VERSION")
    file(data / "next", str(next_object))
    file(here / "etc" / name / "postgresql.conf", f"{conf}data_directory = '{data}'  # x\nport = {port}\n")
    file(here / "etc" / name / "start.conf", "# x\nauto\n")
    return data


# Each changes a bare node, and perhaps what is wanted.

def nothing(_here: Path, _wanted: Wanted) -> None:
    pass


def new_disk(here: Path, wanted: Wanted) -> None:
    folder(here / "disk/lost+found")
    folder(here / "disk/data")
    wanted.update(data_directory=str(here / "disk/data"), archive_directory=str(here / "disk/archive"))


def in_a_home(here: Path, wanted: Wanted) -> None:
    folder(here / "home", SOMEBODY)
    wanted["data_directory"] = str(here / "home/data")


def among_files(here: Path, wanted: Wanted) -> None:
    file(here / "srv/letter")
    wanted["data_directory"] = str(here / "srv/data")


def in_an_empty_system_directory(here: Path, wanted: Wanted) -> None:
    wanted["data_directory"] = "/mnt/x" if os.path.isdir("/mnt") and not os.listdir("/mnt") else "/opt/x"


def at_the_top(_here: Path, wanted: Wanted) -> None:
    wanted["data_directory"] = "/pgdata"


def behind_a_closed_door(here: Path, wanted: Wanted) -> None:
    folder(here / "root", 0, 0o700)
    wanted["data_directory"] = str(here / "root/pgsql/data")


def link(here: Path, wanted: Wanted) -> None:
    folder(here / "big")
    (here / "link").symlink_to(here / "big")
    wanted["data_directory"] = str(here / "link")


def link_of_a_cluster(here: Path, wanted: Wanted) -> None:
    link(here, wanted)
    file(here / "big/PG_VERSION")


def mount_point(here: Path, wanted: Wanted) -> None:
    folder(here / "data/lost+found")
    wanted["data_directory"] = str(here / "data")


def archive_in_use(here: Path, wanted: Wanted) -> None:
    file(folder(here / "backup") / "letter")
    wanted["archive_directory"] = str(here / "backup")


def archive_of_postgres(here: Path, wanted: Wanted) -> None:
    file(folder(here / "backup", US) / "letter")
    wanted["archive_directory"] = str(here / "backup")


def cluster_in_use(here: Path, _wanted: Wanted) -> None:
    cluster(here)


def unused_cluster(here: Path, _wanted: Wanted) -> None:
    cluster(here, next_object=13761)


def running_cluster(here: Path, _wanted: Wanted) -> None:
    file(cluster(here, next_object=13761) / "postmaster.pid", f"{os.getpid()}\n")


def adopted(here: Path, wanted: Wanted, port: int = 5432) -> Path:
    """A server in use, as the inventory describes it."""
    data = cluster(here)
    folder(data.parent, US)
    file(data / "postmaster.pid", f"{os.getpid()}\n{data}\n1700000000\n{port}\n")
    file(here / "command", f"postgres -c config_file={here}/etc/15/main/postgresql.conf")
    wanted.update(adopt=True, data_directory=str(data))
    return data


def adopted_at_another_port(here: Path, wanted: Wanted) -> None:
    adopted(here, wanted, port=5433)


def adopted_but_stopped(here: Path, wanted: Wanted) -> None:
    (adopted(here, wanted) / "postmaster.pid").unlink()


def adopted_but_started_by_hand(here: Path, wanted: Wanted) -> None:
    adopted(here, wanted)
    file(here / "command", "postgres -D /elsewhere")


def adopted_standby(here: Path, wanted: Wanted) -> None:
    file(adopted(here, wanted) / "standby.signal")


def standby_made_by_hand(here: Path, wanted: Wanted) -> None:
    adopted_standby(here, wanted)
    wanted.update(adopt=False, adopt_standby=True)


def standby_with_data_elsewhere(here: Path, wanted: Wanted) -> None:
    standby_made_by_hand(here, wanted)
    wanted["data_directory"] = str(here / "disk/pgsql/15/data")


def primary_beside_the_adopted(here: Path, wanted: Wanted) -> None:
    adopted(here, wanted)
    wanted.update(adopt=False, adopt_standby=True)


def adopted_below_roots(here: Path, wanted: Wanted) -> None:
    folder(adopted(here, wanted).parent, 0)


def adopted_with_data_elsewhere(here: Path, wanted: Wanted) -> None:
    adopted(here, wanted)
    wanted["data_directory"] = str(here / "disk/pgsql/15/data")


def nothing_to_adopt(_here: Path, wanted: Wanted) -> None:
    """A machine that was reinstalled much later."""
    wanted["adopt"] = True


def our_cluster(here: Path, wanted: Wanted) -> None:
    """As an earlier run has left it, with a file of a certificate beside that only a newer run would look for."""
    cluster(here, conf=OURS)
    wanted["data_directory"] = str(here / "var/15/main")


def half_a_first_run(here: Path, _wanted: Wanted) -> None:
    file(here / "etc/15/main/postgresql.conf", f"{OURS}data_directory = '{here}/disk/pgsql/15/data'\n")
    file(here / "etc/15/main/environment", "")


def our_cluster_elsewhere(here: Path, _wanted: Wanted) -> None:
    cluster(here, conf=OURS)


def our_cluster_of_another_version(here: Path, _wanted: Wanted) -> None:
    cluster(here, "13/main", conf=OURS)


def another_version_on_our_port(here: Path, _wanted: Wanted) -> None:
    cluster(here, "13/main")


def another_version_on_its_own(here: Path, _wanted: Wanted) -> None:
    cluster(here, "13/main", port=5433)


def another_version_that_never_starts(here: Path, _wanted: Wanted) -> None:
    cluster(here, "13/main")
    file(here / "etc/13/main/start.conf", "manual")


def server_of_no_package(here: Path, _wanted: Wanted) -> None:
    line = f'LISTEN 0 244 *:5432 *:* users:(("postgres",pid={os.getpid()},fd=6))'
    file(here / "bin/ss", f"#!/bin/sh\necho '{line}'\n", mode=0o755)


def pool_in_use(here: Path, _wanted: Wanted) -> None:
    file(here / "pgpool.conf", "port = 9999\n")


def pool_as_packaged(here: Path, wanted: Wanted) -> None:
    pool_in_use(here, wanted)
    said = subprocess.run(["md5sum", here / "pgpool.conf"], stdout=subprocess.PIPE, text=True, check=True).stdout
    file(here / "ucf", f"0123  /etc/other\n{said}")


def passwords(here: Path, _wanted: Wanted) -> None:
    file(here / "home/.pgpass", "db:5432:shop:app:secret\n")


def our_passwords(here: Path, _wanted: Wanted) -> None:
    file(here / "home/.pgpass", "# Passwords for libpq (host:port:database:user:password), rendered by pgmahout.\n")


def patroni(said: str, is_the_stack: bool = True) -> Callable[[Path, Wanted], None]:
    def make(here: Path, wanted: Wanted) -> None:
        file(here / "bin/dpkg-query", f"#!/bin/sh\nprintf '{said}'\n", mode=0o755)
        wanted["stack"] = "patroni" if is_the_stack else "pgpool"
    return make


def tls(cert: str = "server.crt", key_owner: int = US, key_mode: int = 0o600, **settings: str
        ) -> Callable[[Path, Wanted], None]:
    def make(here: Path, wanted: Wanted) -> None:
        file(here / "tls/server.crt", mode=0o644)
        file(here / "tls/server.key", owner=key_owner, mode=key_mode)
        wanted["settings"] = dict({"ssl": "on", "ssl_cert_file": str(here / "tls" / cert),
                                   "ssl_key_file": str(here / "tls/server.key")}, **settings)
    return make


def only_ssl(_here: Path, wanted: Wanted) -> None:
    wanted["settings"] = {"ssl": "yes"}


def ssl_is_off(_here: Path, wanted: Wanted) -> None:
    wanted["settings"] = {"ssl": "off", "ssl_ca_file": "/none"}


def kerberos(_here: Path, wanted: Wanted) -> None:
    wanted["settings"] = {"krb_server_keyfile": "FILE:/none.keytab"}


CASES: tuple[tuple[Callable[[Path, Wanted], object], str], ...] = (
    (nothing, ""),
    (new_disk, ""),
    (at_the_top, "Set pgmahout_postgresql_data_directory to /pgdata/15/data."),
    (in_an_empty_system_directory, "would have to belong to PostgreSQL"),
    (in_a_home, "/home/data/15/data."),
    (among_files, "/srv would have to belong to PostgreSQL"),
    (behind_a_closed_door, "may not enter HERE/root, which"),
    (link, "Set pgmahout_postgresql_data_directory to HERE/big/15/data."),
    (link_of_a_cluster, ""),
    (mount_point, "HERE/data is a mount point"),
    (archive_in_use, "Set pgmahout_postgresql_archive_directory to HERE/backup/15/archive."),
    (archive_of_postgres, ""),
    (cluster_in_use, "The PostgreSQL cluster 15/main, whose data are in HERE/var/15/main, was not made by pgmahout"),
    (unused_cluster, ""),
    (running_cluster, "pg_dropcluster --stop 15 main"),
    (adopted, ""),
    (adopted_at_another_port, "has the port 5433, and the inventory says 5432"),
    (adopted_but_stopped, "none runs on HERE/var/15/main. Start it"),
    (adopted_but_started_by_hand, "is not the service 15/main"),
    (adopted_standby, "Use the primary's host for pgmahout_adopt"),
    (standby_made_by_hand, ""),
    (standby_with_data_elsewhere, "all nodes need them in HERE/disk/pgsql/15/data"),
    (primary_beside_the_adopted, "was not made by pgmahout"),
    (adopted_below_roots, "chown postgres HERE/var/15"),
    (adopted_with_data_elsewhere, "none runs on HERE/disk/pgsql/15/data"),
    (nothing_to_adopt, ""),
    (our_cluster, ""),
    (half_a_first_run, ""),
    (our_cluster_elsewhere, "The cluster's data are in HERE/var/15/main, and the inventory says HERE/disk/pgsql/15/data"),
    (our_cluster_of_another_version, "Set pgmahout_postgresql_version back to 13."),
    (another_version_on_our_port, "The PostgreSQL cluster 13/main has the port 5432"),
    (another_version_on_its_own, ""),
    (another_version_that_never_starts, ""),
    (server_of_no_package, f"The PostgreSQL whose data are in {os.getcwd()} has the port 5432"),
    (pool_in_use, "HERE/pgpool.conf belongs to a Pgpool-II that pgmahout has not set up"),
    (pool_as_packaged, ""),
    (passwords, "HERE/home/.pgpass has passwords that pgmahout would replace"),
    (our_passwords, ""),
    (patroni("installed 3.0.2"), "Patroni 3.0.2 is installed, and the stack patroni needs 4.0"),
    (patroni("installed 3.0.2", is_the_stack=False), ""),
    (patroni("config-files 3.0.2"), ""),
    (patroni("installed 4.0.7"), ""),
    (tls(), ""),
    (tls(key_owner=0, key_mode=0o600), "ssl_key_file is HERE/tls/server.key, which cannot be read by PostgreSQL's user"),
    (tls(key_mode=0o640), "may be read by others"),
    (tls(cert="none.crt"), "ssl_cert_file is HERE/tls/none.crt, which is not there"),
    (tls(ssl_ca_file="/none/ca.crt"), "ssl_ca_file is /none/ca.crt, which is not there"),
    (tls(SSL_CA_File="/none/ca.crt"), "ssl_ca_file is /none/ca.crt"),
    (tls(ssl_crl_file=""), ""),
    (only_ssl, "ssl_cert_file is HERE/disk/pgsql/15/data/server.crt, which is not there; ssl_key_file is"),
    (ssl_is_off, ""),
    (kerberos, "krb_server_keyfile is /none.keytab, which is not there"),
)


def seen(case: Callable[[Path, Wanted], object], here: Path) -> list[str]:
    folder(here / "disk")
    file(here / "bin/pg_controldata", CONTROL, mode=0o755)
    wanted: Wanted = {"version": "15.0", "port": 5432, "data_directory": str(here / "disk/pgsql/15/data"),
                      "archive_directory": str(here / "disk/pgsql/15/archive"), "settings": {}}
    case(here, wanted)
    with mock.patch.multiple(
            obstacles, DEBIAN_CLUSTERS=str(here / "etc"), DEBIAN_DATA=str(here / "var/{0}/main"),
            PROGRAMS=(str(here / "bin"),), PGPOOL_FILES=(str(here / "pgpool.conf"),), UCF_SUMS=str(here / "ucf"),
            is_debian=lambda: True, postgres_account=lambda: obstacles.Account(US, [US], str(here / "home"))), \
            mock.patch.object(obstacles, "command_line", lambda pid: obstacles.text_of(str(here / "command"))), \
            mock.patch.object(obstacles, "runs", lambda data: os.path.exists(data + "/postmaster.pid")), \
            mock.patch.dict(os.environ, PATH=f"{here}/bin:{os.environ['PATH']}"):
        return obstacles.look(wanted)["obstacles"]


def kept_directories() -> list[str]:
    """Of a directory with files, an archive of PostgreSQL's and a new disk."""
    with tempfile.TemporaryDirectory() as directory:
        here = folder(Path(directory).resolve())
        file(here / "srv/letter")
        folder(here / "srv/archive", US)
        folder(here / "disk/lost+found")
        account = obstacles.Account(US, [US], "")
        found = [path for data in ("srv", "disk") for path in obstacles.left_alone(
            obstacles.Wanted("15", 5432, f"{here}/{data}/data", f"{here}/{data}/archive", {}), account)]
    return [path.replace(str(here), "") for path in found]


@pytest.mark.parametrize("case, expected", CASES, ids=[case.__qualname__ for case, _ in CASES])
def test_obstacle(here, case, expected):
    found = [said.replace(str(here), "HERE") for said in seen(case, folder(here))]
    assert len(found) == bool(expected) and expected in "".join(found), found


def test_directories_are_left_alone():
    assert kept_directories() == ["/srv", "/srv/archive"]


def test_as_preflight_asks_it():
    question = '{"version": "15", "port": 1, "data_directory": "/pgdata", "archive_directory": "/none", "settings": {}}'
    said = subprocess.run([sys.executable, obstacles.__file__, question], stdout=subprocess.PIPE, text=True,
                          check=False).stdout
    assert any(line.startswith("obstacle=/ would have to belong") for line in said.splitlines())
    assert said.endswith("\nobstacles=known\n")
