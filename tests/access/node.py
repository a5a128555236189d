"""One node in the namespaces of tests/apart: PostgreSQL, HAProxy, PgBouncer and Pgpool-II with their rendered files.

The guards are a stand-in that calls the first node primary. Every address is on loopback, and a client that connects to one
of them also comes from it.
"""
import json
import shutil
import signal
import subprocess
import threading
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import psycopg2
from this_machine import BIN, CONF, PGPOOL, POSTGRESQL

DATA = "/var/lib/postgresql/data"
AS_POSTGRES = ("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "env", "HOME=/var/lib/postgresql")
NODES = {"node1": "10.0.0.181", "node2": "10.0.0.182", "node3": "10.0.0.183"}
CLIENTS = ("10.0.0.7", "10.0.0.70", "10.0.0.200", "10.1.0.5")
STRANGER = "192.0.2.9"
PROXIED = (5000, 5001, 6432, 9999)
ROLES = {"ann": [], "bob": [], "Eve Ng": [], "dba": ["SUPERUSER"], "reader": ["REPLICATION"]}
DATABASES = ("shop", "ann")
PASSWORD = "known to the server"
DIRECTORY_PASSWORD = "known to the directory"
LDAP = 'ldapserver=127.0.0.1 ldapprefix="cn=" ldapsuffix=",dc=example"'
VARIABLES = {
    "pgmahout_network": "10.0.0.0/24", "pgmahout_vip": "10.0.0.180", "pgmahout_postgresql_version": POSTGRESQL,
    "pgmahout_postgresql_data_directory": DATA, "pgmahout_postgresql_archive_directory": "/var/lib/postgresql/archive",
    "pgmahout_haproxy": True, "pgmahout_pgbouncer": True, "pgmahout_pgpool_version": PGPOOL,
    "pgmahout_synchronous": "off", "pgmahout_durability": "preferred", "pgmahout_num_init_children": 8,
    "pgmahout_failover_profile": "fast", "pgmahout_tls": "offered", "pgmahout_pgpool_networks": "", "pgmahout_backup_target": "none",
    "pgmahout_monitoring": "off", "pgmahout_pgbouncer_users": ", ".join(ROLES),
    "pgmahout_postgresql_settings": {"fsync": "off"},
    "pgmahout_users": [{"name": name, "password": PASSWORD, "attributes": its} for name, its in ROLES.items()],
    **{f"pgmahout_{name}": f"the0{name}0of0this0test".replace("_", "0") for name in (
        "postgres_password", "replication_password", "pgpool_password", "pcp_password", "watchdog_key", "password_key")},
}
# One Pgpool-II without its watchdog, in front of one server. The last line wins.
PGPOOL_ALONE = "use_watchdog = off\nfailover_command = ''\nfollow_primary_command = ''\nhealth_check_period = 0\nsr_check_period = 0\n"
SLAPD = """include /etc/ldap/schema/core.schema
modulepath /usr/lib/ldap
moduleload back_mdb
database mdb
suffix dc=example
directory /run/directory
"""


def run(*words, **options):
    done = subprocess.run([str(word) for word in words], capture_output=True, text=True, timeout=60, cwd="/", **options)
    assert done.returncode == 0, f"{words}: {done.stdout}{done.stderr}"
    return done


def wait_until(is_so, what):
    limit = time.monotonic() + 60
    while not is_so():
        assert time.monotonic() < limit, f"waited in vain until {what}"
        time.sleep(0.02)


def rule(user, address, method, database="all", type="host", options=""):
    return {"type": type, "database": database, "user": user, "address": address, "method": method, "options": options}


class Guards(BaseHTTPRequestHandler):
    standbys = ()

    def do_GET(self):
        asked = self.connection.getsockname()[0]
        if self.path.startswith("/replica"):
            is_so = asked in self.standbys
        else:
            is_so = not self.path.startswith(("/primary", "/stand-in")) or "node=node1" in self.path
        self.send_response(200 if is_so else 404)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


class Node:
    def __init__(self, build, top):
        self.build, self.top, self.programs = build, top, {}
        self._make_machine()
        self._make_certificates()
        self.variables = VARIABLES | {
            "pgmahout_tls_ca": self.file("ca.crt").read_text(), "pgmahout_tls_client_ca": self.file("ca.crt").read_text(),
            "pgmahout_tls_certificate": self.file("node.crt").read_text(), "pgmahout_tls_key": self.file("node.key").read_text()}
        guards = ThreadingHTTPServer(("", 8008), Guards)
        guards.handle_error = lambda *_: None  # HAProxy resets its checks
        threading.Thread(target=guards.serve_forever, daemon=True).start()
        self._install({})
        self._make_server()
        self._start_directory()
        self.start("pgbouncer", *AS_POSTGRES, shutil.which("pgbouncer"), "/etc/pgmahout/pgbouncer.ini")
        self.configure()

    def file(self, name):
        return self.top / name

    def _make_machine(self):
        self.top.chmod(0o755)
        run("mount", "-t", "tmpfs", "tmpfs", self.top)
        for place in ("etc", "var", "usr/libexec"):
            for part in ("upper", "work"):
                self.file(f"{place}-{part}").mkdir(parents=True)
            run("mount", "-t", "overlay", "overlay", "-o",
                f"lowerdir=/{place},upperdir={self.top}/{place}-upper,workdir={self.top}/{place}-work", f"/{place}")
        run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run")
        run("install", "-d", "-o", "postgres", "/run/postgresql", "/run/pgmahout-pooler", "/var/lib/pgmahout", "/var/lib/postgresql")
        run("install", self.build / "tools/on_node", self.file("guard"))
        run("install", "-D", self.build / "tools/commit_guard.so", "/usr/libexec/pgmahout/commit_guard.so")
        for address in (*NODES.values(), *CLIENTS, STRANGER):
            run("ip", "address", "add", f"{address}/32", "dev", "lo")
        Path("/etc/hosts").write_text(f"127.0.0.1 localhost\n{CLIENTS[0]} office\n")

    def _make_certificates(self):
        def make(name, *more):
            run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}",
                "-days", "3650", "-keyout", self.file(f"{name}.key"), "-out", self.file(f"{name}.crt"), *more)

        signed = ("-CA", self.file("ca.crt"), "-CAkey", self.file("ca.key"), "-addext", "basicConstraints=CA:false")
        make("ca")
        make("node", *signed, "-addext", "subjectAltName=" + ",".join(f"IP:{each}" for each in (*NODES.values(), "10.0.0.180")))
        for role in ROLES:
            make(role, *signed)

    def render(self, variables):
        """None leaves a setting out."""
        hosts = {name: {"ansible_host": address} for name, address in NODES.items()}
        named = {name: value for name, value in (self.variables | variables).items() if value is not None}
        self.file("inventory.yml").write_text(json.dumps({"postgres": {"hosts": hosts, "vars": named}}))
        self.file("facts.json").write_text(json.dumps({name: {
            "os_family": "debian", "os_version": "12", "memory_mb": 1024, "interface": "lo",
            "ssh_host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHnotARealKey"]} for name in hosts}))
        return run(self.build / "tools/pgmahout", "render", "-i", self.file("inventory.yml"), "--facts", self.file("facts.json"),
                   "--host", "node1", "--json")

    def _install(self, variables):
        """Returns what `pgmahout render` has told site.yml."""
        done = self.render(variables)
        self.rendered = json.loads(done.stdout)
        for file in self.rendered["hosts"]["node1"]["files"]:
            place, text = Path(file["destination"]), file["content"]
            if file["stage"] == "recovery" or not place.is_relative_to("/etc") and not place.is_relative_to("/var"):
                continue
            if place.name == "pgpool.conf":
                text = "".join(line for line in text.splitlines(True)
                               if not (line.startswith("backend_") and line.split()[0][-1] in "12")) + PGPOOL_ALONE
            if place.name == "haproxy.cfg":
                text = text.replace("bind 0.0.0.0:5003", f"bind {NODES['node1']}:5003")  # the standbys listen at theirs
            place.parent.mkdir(parents=True, exist_ok=True)
            place.write_text(text)
            place.chmod(int(file["mode"], 8))
            shutil.chown(place, file["owner"], file["group"])
        return done.stderr

    def _make_server(self):
        run(*AS_POSTGRES, f"{BIN}/initdb", "-N", "-E", "UTF8", "--locale=C.UTF-8", DATA)
        self.start("postgres", *AS_POSTGRES, f"{BIN}/postgres", "-D", CONF, "-c", "archive_mode=off")
        wait_until(lambda: subprocess.run([f"{BIN}/pg_isready", "-q"]).returncode == 0, "PostgreSQL has started")
        self.sql("".join(f'CREATE ROLE "{name}" LOGIN {" ".join(its)} PASSWORD \'{PASSWORD}\';' for name, its in ROLES.items())
                 + "CREATE ROLE staff;" + "".join(f"CREATE DATABASE {name};" for name in DATABASES))

    def _start_directory(self):
        Path("/run/directory").mkdir()
        self.file("slapd.conf").write_text(SLAPD)
        run("slapadd", "-f", self.file("slapd.conf"), input="dn: dc=example\nobjectClass: dcObject\nobjectClass: organization\no: x\n\n" + "".join(
            f"dn: cn={name},dc=example\nobjectClass: person\nsn: x\nuserPassword: {DIRECTORY_PASSWORD}\n\n" for name in ROLES))
        self.start("slapd", "slapd", "-d0", "-f", self.file("slapd.conf"), "-h", "ldap://127.0.0.1")

    def start(self, name, *words):
        self.stop(name)
        with self.file(f"{name}.log").open("w") as log:
            self.programs[name] = subprocess.Popen([str(word) for word in words], stdout=log, stderr=log, cwd="/")

    def stop(self, name):
        if program := self.programs.pop(name, None):
            program.send_signal(signal.SIGTERM if name == "haproxy" else signal.SIGINT)
            program.wait(60)

    def end(self):
        for name in list(self.programs)[::-1]:
            self.stop(name)
        run("umount", "--lazy", "/etc", "/var", "/usr/libexec", "/run", self.top)

    def sql(self, text, *where):
        return run(*AS_POSTGRES, f"{BIN}/psql", "-XAtq", "-v", "ON_ERROR_STOP=1", *where, input=text).stdout.strip()

    def keep_logins(self):
        """What pgmahout-heal does every few seconds."""
        run(*AS_POSTGRES, self.file("guard"), "logins")

    def configure(self, **variables):
        """PgBouncer is only reloaded, so that it keeps the sessions of earlier clients."""
        said = self._install({f"pgmahout_{name}": value for name, value in variables.items()})
        self.start("haproxy", "haproxy", "-f", "/etc/pgmahout/haproxy.cfg")
        self.stop("pgpool")
        loaded = self.sql("SELECT pg_conf_load_time(), pg_reload_conf()").split("|")[0]
        wait_until(lambda: self.sql("SELECT pg_conf_load_time()") != loaded, "PostgreSQL has reloaded")
        assert self.sql("SELECT line_number, error FROM pg_hba_file_rules WHERE error IS NOT NULL") == ""
        self.keep_logins()
        self.start("pgpool", *AS_POSTGRES, "/usr/sbin/pgpool", "-nD", "-f", "/etc/pgpool2/pgpool.conf",
                   "-F", "/etc/pgpool2/pcp.conf", "-a", "/etc/pgpool2/pool_hba.conf")
        self.sql("RELOAD", "-h", "/run/pgmahout-pooler", "-p", "6432", "-U", "pgbouncer")
        for port in PROXIED:
            role, password = (Path("/etc/pgmahout/pgbouncer_login").read_text().replace('"', "").split() if port == 6432
                              else ("pgpool", VARIABLES["pgmahout_pgpool_password"]))
            wait_until(lambda: not self.refusal(NODES["node1"], port, role, "postgres", password=password), f"the probe passes at {port}")
        return said

    def connect(self, client, port, user, database="shop", *, password=PASSWORD, certified=False, **more):
        own = {"sslcert": self.file(f"{user}.crt"), "sslkey": self.file(f"{user}.key")} if certified else {}
        return psycopg2.connect(**{"host": client, "port": port, "user": user, "dbname": database, "password": password,
                                   "sslmode": "require", "gssencmode": "disable", "connect_timeout": 20} | own | more)

    def refusal(self, *who, statement="SELECT 1", **how):
        """Empty if that client can run the statement."""
        try:
            with closing(self.connect(*who, **how)) as session:
                session.autocommit = True
                session.cursor().execute(statement)
        except psycopg2.Error as error:
            return str(error)
        return ""

    def open_ports(self, client, *who, **how):
        return [port for port in (5432, *PROXIED) if not self.refusal(client, port, *who, **how)]

    def add_standbys(self):
        """Copies of the server, at the hand-over ports of the other nodes. HAProxy takes them for standbys."""
        self.sql("CHECKPOINT")
        Guards.standbys = tuple(NODES.values())[1:]
        for address in Guards.standbys:
            copy = f"{DATA}-{address}"
            run("cp", "-a", DATA, copy)
            Path(copy, "postmaster.pid").unlink()
            Path(copy, "pg_hba.conf").write_text("local all all trust\nhost all all all scram-sha-256\n")
            self.start(address, *AS_POSTGRES, f"{BIN}/postgres", "-D", copy, "-h", address, "-p", "5003", "-k", copy, "-F", "-l",
                       *(f"--ssl_{part}_file=/etc/pgmahout/tls/postgresql.pem" for part in ("cert", "key")))
            wait_until(lambda: not self.refusal(address, 5003, "ann"), "the copy has started")
