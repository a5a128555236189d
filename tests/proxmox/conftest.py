"""A stand-in for Proxmox, and a user with an inventory for it."""
import itertools
import json
import os
import subprocess
import tempfile
from pathlib import Path

import pytest
from datacenter import Datacenter
from guests import Servers
from stand_in import SECRET, TOKEN, StandIn, new_certificate

pytest.register_assert_rewrite("owner")
ROOT = Path(__file__).resolve().parents[2]
SECRETS = ("postgres_password", "replication_password", "pgpool_password", "watchdog_key", "password_key")
NETWORKS = itertools.count()


class User:
    """Has a network of its own, because the tests share the loopback device."""

    def __init__(self, pgmahout, home, proxmox):
        self.pgmahout, self.home, self.proxmox = pgmahout, home, proxmox
        self.net = f"10.{os.environ.get('PYTEST_XDIST_WORKER', 'gw99')[2:]}.{next(NETWORKS)}"
        self.known_hosts = home / "known hosts"
        self.process = None
        self.patience = 120  # seconds for a command
        self.hosts = {f"postgres{n}": {"ansible_host": f"{self.net}.18{n}"} for n in (1, 2, 3)}
        self.settings = {f"pgmahout_{name}": f"Of{number}the{number}tests" for number, name in enumerate(SECRETS)} | {
            "ansible_user": "debian", "ansible_ssh_private_key_file": str(home / "key"), "pgmahout_cluster_name": "shop",
            "pgmahout_known_hosts_file": str(self.known_hosts), "pgmahout_command": str(pgmahout),
            "pgmahout_network": f"{self.net}.0/24", "pgmahout_vip": f"{self.net}.180"}
        self.configure(url=proxmox.url, token=TOKEN, fingerprint=proxmox.certificates[0].fingerprint, mark="markofshop",
                       gateway=f"{self.net}.1", image="https://images.example.com/debian+13.img")

    def configure(self, **settings):
        self.settings |= {f"pgmahout_proxmox_{name}": value for name, value in settings.items()}

    def run(self, *words, code=0):
        """Returns all that it said."""
        variables = dict(os.environ, HOME=str(self.home), XDG_STATE_HOME=str(self.home / "state"), LC_ALL="C.UTF-8",
                         https_proxy="http://127.0.0.1:1")
        with subprocess.Popen(["timeout", "--foreground", str(self.patience), *map(str, words)], cwd=ROOT, env=variables, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              start_new_session=True) as self.process:
            said = self.process.stdout.read()
        assert code in (None, self.process.returncode), said
        assert SECRET not in said
        return said

    def inventory(self):
        file = self.home / "hosts.yml"
        file.write_text(json.dumps({"postgres": {"hosts": self.hosts, "vars": self.settings}}), "utf-8")
        return file

    def type(self, *words, code=0):
        return self.run(self.pgmahout, *words, "-i", self.inventory(), code=code)

    def creates(self, *options, code=0):
        return self.type("machines", "create", "--yes", *options, code=code)

    def is_refused(self, *words, code=4):
        """Returns the reason. Nothing was written."""
        before = len(self.proxmox.writes)
        said = self.type(*(words or ("machines", "create", "--yes")), code=code)
        assert self.proxmox.writes[before:] == []
        return said

    def pinned(self):
        lines = self.known_hosts.read_text("ascii").splitlines() if self.known_hosts.exists() else []
        return {line.split()[0]: line.split()[2] for line in lines}


@pytest.fixture
def guests(memory):
    servers = Servers(Path(tempfile.mkdtemp(dir=memory)))
    yield servers
    for vmid in list(servers.running):
        servers.stop(vmid)


@pytest.fixture
def datacenter(guests):
    return Datacenter(guests)


@pytest.fixture
def proxmox(datacenter, here):
    with StandIn(datacenter, new_certificate(here / "pve.pem")) as server:
        yield server
    assert server.mistakes == []


@pytest.fixture
def user(pgmahout, here, proxmox):
    return User(pgmahout, here, proxmox)
