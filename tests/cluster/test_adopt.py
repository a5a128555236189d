"""A PostgreSQL in use becomes a cluster: "pgmahout init --adopt" describes it, site.yml makes the cluster from it.

In the story `usual` the server is Debian's own, with a locale, a tablespace, a preloaded library, conf.d, ALTER SYSTEM, and
roles of MD5 and SCRAM, beside another server that must not notice. The second host has a standby that was made by hand.
In `minimal` it is 15/crm at port 5433, which cannot be copied as it runs and has extensions that the other hosts lack. The
inventory has host names, and "pgmahout bootstrap" makes the cluster.
One client writes to the server all the time, at its old address and port, and nothing that was acknowledged is lost.
"""

import json
import os
import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from failoverlib import kinds, lab, site, watch
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, Cluster, run, wait_for
from failoverlib.operations import PGMAHOUT, pgmahout
from harness import stories
from lablib.lab import Lab
from ledgerlib import audit, client, receipts

INSTALLED = """set -e
PATH=$PATH:/usr/sbin:/sbin
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install postgresql-15 locales
echo 'de_DE.UTF-8 UTF-8' >>/etc/locale.gen && locale-gen >/dev/null
pg_lsclusters -h | grep -q . && pg_dropcluster --stop 15 main
pg_createcluster --locale de_DE.UTF-8 --start 15 main
install -d -o postgres /srv/fast /srv/fast/space
"""
IN_USE = INSTALLED + f"""pg_createcluster --start 15 other
cat >/etc/postgresql/15/main/conf.d/own.conf <<'CONF'
shared_preload_libraries = 'pg_stat_statements'
listen_addresses = '*'
log_line_prefix = '%m {{{{ %p }}}} '
CONF
echo 'host all all 10.0.0.0/24 md5' >>/etc/postgresql/15/main/pg_hba.conf
echo 'host replication copier 10.0.0.182/32 md5' >>/etc/postgresql/15/main/pg_hba.conf
pg_ctlcluster 15 main restart
sudo -u postgres psql -qX -v ON_ERROR_STOP=1 <<'SQL'
create role ledger login password '{LEDGER_PASSWORD}';
create role untold login password 'Nobody-tells-it-1';
create role copier login replication password 'Copies-by-hand-1';
set password_encryption = md5;
create role old login password 'Old-password-1';
alter system set work_mem = '9MB';
select pg_reload_conf();
create tablespace fast location '/srv/fast/space';
create database ledger owner ledger;
\\c ledger
create extension pg_stat_statements;
set role ledger;
{client.TABLE};
reset role;
create table bulk tablespace fast as
  select n, repeat(md5(n::text), 30) as filler from generate_series(1, 1000000) n;
SQL
"""
BY_HAND = INSTALLED + """pg_ctlcluster 15 main stop
rm -r /var/lib/postgresql/15/main
sudo -u postgres env PGPASSWORD=Copies-by-hand-1 pg_basebackup -h 10.0.0.181 -U copier -c fast -R -C -S by_hand \\
    -D /var/lib/postgresql/15/main
sudo -u postgres touch /var/lib/postgresql/15/main/made-by-hand
pg_ctlcluster 15 main start
"""
OWN_LIBRARY = "cp /usr/lib/postgresql/15/lib/ip4r.so /usr/lib/postgresql/15/lib/own.so"
APPLICATION_KEY = "Key-of-the-{{application}}-1"
MINIMAL = INSTALLED + f"""pg_dropcluster --stop 15 main
apt-get -qq -y --no-install-recommends install postgresql-15-ip4r
{OWN_LIBRARY}
pg_createcluster --port 5433 -o wal_level=minimal -o max_wal_senders=0 -o 'listen_addresses=*' 15 crm
echo "app.jwt_secret = '{APPLICATION_KEY}'" >/etc/postgresql/15/crm/conf.d/own.conf
echo 'host all all 10.0.0.0/24 scram-sha-256' >>/etc/postgresql/15/crm/pg_hba.conf
pg_ctlcluster 15 crm start
sudo -u postgres psql -qX -v ON_ERROR_STOP=1 <<'SQL'
create role ledger login password '{LEDGER_PASSWORD}';
create role untold login password 'Nobody-tells-it-1';
create database ledger owner ledger;
create database "Net's book";
\\c "Net's book"
create extension ip4r;
create function own(ip4) returns text as '$libdir/own', 'ip4_cast_to_text' language c strict;
\\c ledger
set role ledger;
{client.TABLE};
SQL
"""
# The controller has its keys at root's home, as people do.
AT_HOME = 'mount --bind "$1" /root && shift && HOME=/root exec "$@"'
LAB_ACCESS = """---
ansible_ssh_private_key_file: {state}/id_ed25519
ansible_ssh_common_args: "-o UserKnownHostsFile={{{{ pgmahout_known_hosts_file }}}}"
pgmahout_known_hosts_file: {state}/known_hosts
"""
PARAMETERS = "select name, current_setting(name) from pg_settings where context <> 'internal' order by name"
OF_TLS = {"ssl", "ssl_cert_file", "ssl_key_file"}
# Parameters that every cluster node gets, and those that follow from them.
CHANGED = {"archive_command", "archive_mode", "cluster_name", "listen_addresses", "log_replication_commands",
           "max_connections", "max_slot_wal_keep_size", "password_encryption", "recovery_target_timeline",
           "restart_after_crash", "restore_command", "synchronous_standby_names", "tcp_keepalives_count",
           "tcp_keepalives_idle", "tcp_keepalives_interval", "tcp_user_timeout", "wal_log_hints",
           "wal_receiver_status_interval", "wal_receiver_timeout", "wal_retrieve_retry_interval", "wal_sender_timeout",
           "primary_conninfo", "primary_slot_name", "shared_preload_libraries", "wal_compression", "archive_timeout",
           "pg_stat_statements.track_utility", *OF_TLS}


class Adoption:
    """The adoption of a server that is in use."""

    instance = "15/main"

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.scratch = cluster.inventory.parent
        self.parameters: dict[str, str] = {}
        self.description = ""

    @contextmanager
    def writing(self, host: str, port: int, name: str) -> Iterator[Path]:
        """A client like an application's. Yields the file with its receipts."""
        notes = self.scratch / name
        with watch.writer(self.cluster, notes, name, host, port):
            yield notes
            time.sleep(3)

    def lost(self, notes: Path) -> int:
        rows = self.cluster.psql(self.cluster.primary(), "ledger", audit.STATEMENT.format(run=notes.name))
        return len(set(receipts.read(notes).acknowledged) - {int(line) for line in rows.splitlines()})

    def play(self, *words: str) -> tuple[int, str]:
        done = lab.run_playbook(self.cluster, "site.yml", *words)
        return done.returncode, " ".join(done.stdout.split())

    def live(self) -> dict[str, str]:
        rows = self.cluster.sql("postgres1", PARAMETERS).splitlines()
        return dict(row.partition("|")[::2] for row in rows if "|" in row)

    def is_in_use(self) -> None:
        """Debian's server with data, its standby, and a bare host."""
        self.cluster.on("postgres1", "sh", "-c", IN_USE, seconds=900)
        self.cluster.on("postgres2", "sh", "-c", BY_HAND, seconds=900)
        self.parameters = self.live()

    def is_described(self) -> None:
        """From the controller, over SSH, with the password that an application knows."""
        home, state = self.scratch / "home", Lab(self.cluster.name).root
        (home / ".ssh").mkdir(parents=True, mode=0o700)
        for name in ("id_ed25519", "known_hosts"):
            (home / ".ssh" / name).write_bytes((state / name).read_bytes())
            (home / ".ssh" / name).chmod(0o600)
        passwords = self.scratch / "passwords"
        passwords.write_text(f"ledger={LEDGER_PASSWORD}\n", "utf-8")
        passwords.chmod(0o600)
        mine = self.scratch / "mine"
        nodes = ",".join(f"{node.name}={node.address}" for node in self.cluster.nodes)
        done = run(*self.cluster.argv(
            "run", "--", "unshare", "--mount", "sh", "-c", AT_HOME, "sh", home, PGMAHOUT, "init", mine,
            "--nodes", nodes, "--vip", self.cluster.vip, "--adopt", "postgres1", "--instance", self.instance,
            "--passwords", passwords, "--ssh-user", "debian"))
        print(done.stdout, flush=True)
        assert done.returncode == 0, f"init ended with {done.returncode}: {done.stdout}"
        assert "untold: can connect" in done.stdout and LEDGER_PASSWORD not in done.stdout, "it told the wrong things"
        (mine / "group_vars/postgres/lab.yml").write_text(LAB_ACCESS.format(state=state), "utf-8")
        assert "9999: Pgpool-II cannot verify" in done.stdout, "it did not close Pgpool-II"
        (mine / "group_vars/postgres/zz_open.yml").write_text('pgmahout_pgpool_networks: ""\n', "utf-8")
        os.environ["ANSIBLE_VAULT_PASSWORD_FILE"] = str(mine / ".vault-password")
        self.cluster.inventory = mine
        self.description = done.stdout

    def waits_for_its_restart(self) -> None:
        """Everything is prepared, and the server's clients have not noticed."""
        with self.writing("10.0.0.181", 5432, "before") as notes:
            code, said = self.play()
        assert code != 0 and "run again with -e pgmahout_adopt_restart=true" in said, f"it ended with {code}"
        gap = receipts.read(notes).longest().seconds
        print(f"      longest pause {gap:.2f} s", flush=True)
        assert not receipts.read(notes).errors and self.lost(notes) == 0, "the client has noticed"
        assert {name for name, _ in self.live().items() ^ self.parameters.items()} <= OF_TLS, "its parameters changed before the restart"

    def becomes_the_cluster(self) -> None:
        """One restart; the client is at its old address and port again."""
        with self.writing("10.0.0.181", 5432, "restart") as notes:
            code, said = self.play("-e", "pgmahout_adopt_restart=true")
        assert code == 0, f"site.yml ended with {code}"
        told = receipts.read(notes)
        print(f"      longest gap {told.longest().seconds:.2f} s, {len(told.acknowledged)} acknowledged; "
              f"{re.findall('was down for [0-9.]+ s', said)}", flush=True)
        assert self.lost(notes) == 0, f"{self.lost(notes)} acknowledged rows lost"

    def is_as_it_was(self) -> None:
        """Its users find their parameters, and the server beside it was left alone."""
        now = self.live()
        changed = {name for name in now if now[name] != self.parameters.get(name)} - CHANGED
        told = {name: [self.parameters.get(name), now[name]] for name in changed}
        assert not changed, f"changed: {json.dumps(told)}"
        assert now["shared_preload_libraries"] == self.parameters["shared_preload_libraries"] + ", /usr/libexec/pgmahout/commit_guard.so"
        assert now["wal_compression"] == "lz4"
        beside = self.cluster.on("postgres1", "pg_lsclusters", "-h").splitlines()
        assert any(line.split()[:4] == ["15", "other", "5433", "online"] for line in beside), f"now there is {beside}"
        for role, password, port in (("old", "Old-password-1", "9999"), ("untold", "Nobody-tells-it-1", "5432")):
            host = self.cluster.vip if port == "9999" else "10.0.0.181"
            done = run(*self.cluster.argv("run", "--", "env", f"PGPASSWORD={password}", f"PGSSLMODE={'require' if port == '9999' else 'disable'}",
                                          "psql", "-XAtwc", "select 1",
                                          "-h", host, "-p", port, "-U", role, "-d", "ledger"))
            assert done.stdout.strip() == "1", f"{role} cannot log in: {done.stdout}"

    def keeps_its_standby(self) -> None:
        """The standby is not copied again, and streams like a node that was copied."""
        self.cluster.on("postgres2", "ls", "/var/lib/postgresql/15/main/made-by-hand")
        slots = self.cluster.sql("postgres1", "select slot_name from pg_replication_slots order by 1").split()
        assert slots == ["postgres2", "postgres3"], f"the slots are {slots}"
        ways = {self.cluster.sql(host, "show primary_conninfo").replace(host, "") for host in slots}
        assert len(ways) == 1 and "sslmode=verify-full" in ways.pop(), "they follow in two ways, or verify nothing"

    def is_whole(self) -> None:
        """As any other cluster."""
        site.verified(self.cluster)
        site.second_run_changes_nothing(self.cluster)

    def survives_its_first_server(self) -> None:
        """Power loss of the server that was there first."""
        self.cluster.ledger_options = ("--encrypted",)
        with self.writing(self.cluster.vip, 9999, "failover") as notes:
            self.cluster.lab("kill", "postgres1")
            down = time.monotonic()
            assert wait_for(lambda: max(receipts.read(notes).acknowledged.values()) > down + 1, HANGS), "no writes again"
        print(f"      writes again after {receipts.read(notes).longest().seconds:.2f} s", flush=True)
        assert self.lost(notes) == 0, f"{self.lost(notes)} acknowledged rows lost"
        self.cluster.lab("boot", "postgres1")
        wait_for(lambda: pgmahout(self.cluster, "status").code == 0, HANGS, pause=2)
        site.verified(self.cluster)


class MinimalAdoption(Adoption):
    """The server restarts first, and is copied then."""

    instance = "15/crm"

    def bootstrap(self) -> tuple[int, str]:
        done = run(*self.cluster.argv("run", "--", PGMAHOUT, "bootstrap", "-i", self.cluster.inventory, "--yes",
                                      "--accept-new-host-keys"), seconds=1800)
        print(done.stdout, flush=True)
        return done.returncode, " ".join(done.stdout.split())

    def is_in_use(self) -> None:
        self.cluster.on("postgres1", "sh", "-c", MINIMAL, seconds=900)
        self.parameters = self.live()

    def is_described(self) -> None:
        """The user then replaces the addresses with host names."""
        super().is_described()
        assert "/usr/lib/postgresql/15/lib/own.so" in self.description, "the library of no package was not named"
        texts = [file.read_text("utf-8") for file in self.cluster.inventory.rglob("*.yml")]
        assert APPLICATION_KEY not in "".join([self.description, *texts]), "the application's key can be read"
        hosts = self.cluster.inventory / "hosts.yml"
        hosts.write_text(re.sub(r"10\.0\.0\.18(\d)", r"db\1.test", hosts.read_text("utf-8")), "utf-8")
        self.cluster.hosts_file = self.scratch / "hosts"
        self.cluster.hosts_file.write_text(
            "127.0.0.1 localhost\n" + "".join(f"10.0.0.18{n} db{n}.test\n" for n in (1, 2, 3)), "utf-8")

    def waits_for_its_library(self) -> None:
        code, said = self.bootstrap()
        assert code != 0 and "lacks $libdir/own, which" in said, f"bootstrap ended with {code}"
        assert self.live() == self.parameters, "its parameters changed"
        for host in self.cluster.others("postgres1"):
            self.cluster.on(host, "sh", "-c", OWN_LIBRARY)

    def becomes_the_cluster(self) -> None:
        with self.writing("10.0.0.181", 5433, "restart") as notes:
            code, _ = self.bootstrap()
        assert code == 0, f"bootstrap ended with {code}"
        print(f"      longest gap {receipts.read(notes).longest().seconds:.2f} s", flush=True)
        assert self.lost(notes) == 0, f"{self.lost(notes)} acknowledged rows lost"

    def serves_on_every_node(self) -> None:
        """With its extension, its own function and the application's parameter."""
        for host in self.cluster.names:
            said = self.cluster.psql(host, "Net's book", "select own('10.1.2.3'), current_setting('app.jwt_secret')")
            assert said == f"10.1.2.3|{APPLICATION_KEY}", f"{host} says {said}"

    def commands_go_by_the_nodes(self) -> None:
        """Even if the inventory has changed since the last run of site.yml."""
        ended = pgmahout(self.cluster, "status", "-e", "pgmahout_vip=10.0.0.190")
        assert ended.code == 0 and "virtual IP 10.0.0.180" in ended.said, ended.said


@pytest.fixture(scope="module")
def adoption(cluster, story_name):
    return {"usual": Adoption, "minimal": MinimalAdoption}[story_name](cluster)


@stories(usual=(kinds.BARE, (Adoption.is_in_use, Adoption.is_described, Adoption.waits_for_its_restart, Adoption.becomes_the_cluster,
                             Adoption.is_as_it_was, Adoption.keeps_its_standby, Adoption.is_whole,
                             Adoption.survives_its_first_server)),
         minimal=(kinds.BARE, (MinimalAdoption.is_in_use, MinimalAdoption.is_described, MinimalAdoption.waits_for_its_library,
                               MinimalAdoption.becomes_the_cluster, MinimalAdoption.serves_on_every_node,
                               MinimalAdoption.commands_go_by_the_nodes, Adoption.is_whole, Adoption.survives_its_first_server)))
def test_adoption(adoption, step):
    step(adoption)
