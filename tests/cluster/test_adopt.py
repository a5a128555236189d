"""A PostgreSQL in use becomes a cluster: "pgmahout init --adopt" describes it, site.yml makes the cluster from it.

The server is Debian's own, with a locale, a tablespace, a preloaded library, an extension that the other hosts lack, conf.d,
ALTER SYSTEM, and roles of MD5 and SCRAM, beside another server that must not notice. The second host has a standby that was made by hand.
The cluster has no HAProxy, so Pgpool-II moves the virtual IP.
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
from failoverlib import kinds, lab, scenarios, site, stacks, trial, watch
from failoverlib.cluster import LEDGER_PASSWORD, Cluster, run
from failoverlib.operations import PGMAHOUT
from harness import stories
from lablib.lab import Lab
from ledgerlib import audit, client, receipts
from steps import played

INSTALLED = """set -e
PATH=$PATH:/usr/sbin:/sbin
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install postgresql-15 locales
echo 'de_DE.UTF-8 UTF-8' >>/etc/locale.gen && locale-gen >/dev/null
pg_lsclusters -h | grep -q . && pg_dropcluster --stop 15 main
pg_createcluster --locale de_DE.UTF-8 --start 15 main
install -d -o postgres /srv/fast /srv/fast/space
"""
APPLICATION_KEY = "Key-of-the-{{application}}-1"
IN_USE = INSTALLED + f"""apt-get -qq -y --no-install-recommends install postgresql-15-ip4r
pg_createcluster --start 15 other
cat >/etc/postgresql/15/main/conf.d/own.conf <<'CONF'
shared_preload_libraries = 'pg_stat_statements'
listen_addresses = '*'
log_line_prefix = '%m {{{{ %p }}}} '
app.jwt_secret = '{APPLICATION_KEY}'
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
create extension ip4r;
set role ledger;
{client.TABLE};
reset role;
create table bulk tablespace fast as
  select n, repeat(md5(n::text), 30) as filler from generate_series(1, 100000) n;
SQL
"""
BY_HAND = INSTALLED + """pg_ctlcluster 15 main stop
rm -r /var/lib/postgresql/15/main
sudo -u postgres env PGPASSWORD=Copies-by-hand-1 pg_basebackup -h 10.0.0.181 -U copier -c fast -R -C -S by_hand \\
    -D /var/lib/postgresql/15/main
sudo -u postgres touch /var/lib/postgresql/15/main/made-by-hand
pg_ctlcluster 15 main start
"""
# The controller has its keys at root's home, as people do.
AT_HOME = 'mount --bind "$1" /root && shift && HOME=/root exec "$@"'
LAB_ACCESS = """---
ansible_ssh_private_key_file: {state}/id_ed25519
ansible_ssh_common_args: "-o UserKnownHostsFile={{{{ pgmahout_known_hosts_file }}}}"
pgmahout_known_hosts_file: {state}/known_hosts
"""
OF_PGPOOL_ALONE = 'pgmahout_pgpool_networks: ""\npgmahout_haproxy: false\npgmahout_pgbouncer: false\n'
PARAMETERS = "select name, current_setting(name) from pg_settings where context <> 'internal' order by name"
OF_TLS = {"ssl", "ssl_cert_file", "ssl_key_file"}
# Parameters that every cluster node gets, and those that follow from them.
CHANGED = {"archive_command", "archive_mode", "cluster_name", "listen_addresses", "log_replication_commands",
           "max_connections", "max_slot_wal_keep_size", "password_encryption", "recovery_target_timeline",
           "restart_after_crash", "restore_command", "synchronous_standby_names", "tcp_keepalives_count",
           "tcp_keepalives_idle", "tcp_keepalives_interval", "tcp_user_timeout", "wal_log_hints",
           "wal_receiver_status_interval", "wal_receiver_timeout", "wal_retrieve_retry_interval", "wal_sender_timeout",
           "primary_conninfo", "primary_slot_name", "shared_preload_libraries", "wal_compression", "archive_timeout",
           "pg_stat_statements.track_utility", "superuser_reserved_connections", *OF_TLS}


class Adoption:
    """The adoption of a server that is in use."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.scratch = cluster.inventory.parent
        self.parameters: dict[str, str] = {}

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
            "--nodes", nodes, "--vip", self.cluster.vip, "--adopt", "postgres1", "--instance", "15/main",
            "--passwords", passwords, "--ssh-user", "debian"))
        print(done.stdout, flush=True)
        assert done.returncode == 0, f"init ended with {done.returncode}: {done.stdout}"
        assert "untold: can connect" in done.stdout and LEDGER_PASSWORD not in done.stdout, "it told the wrong things"
        (mine / "group_vars/postgres/lab.yml").write_text(LAB_ACCESS.format(state=state), "utf-8")
        assert "9999: Pgpool-II cannot verify" in done.stdout, "it did not close Pgpool-II"
        (mine / "group_vars/postgres/zz_open.yml").write_text(OF_PGPOOL_ALONE, "utf-8")
        assert APPLICATION_KEY not in "".join([done.stdout, *(file.read_text("utf-8") for file in mine.rglob("*.yml"))])
        os.environ["ANSIBLE_VAULT_PASSWORD_FILE"] = str(mine / ".vault-password")
        self.cluster.inventory = mine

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
        for host in self.cluster.names:
            assert self.cluster.psql(host, "ledger", "select ip4 '10.1.2.3', current_setting('app.jwt_secret')") == f"10.1.2.3|{APPLICATION_KEY}"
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

    def survives_its_first_server(self) -> None:
        self.cluster.ledger_options = ("--encrypted",)
        watch.make_tables(self.cluster)
        for scenario, leader in ((scenarios.power_loss_primary_and_leader, "primary"), (scenarios.vip_left_behind, "")):
            trial.settle(self.cluster, leader)
            played(self.cluster, scenario, self.scratch, routes=())
        site.verified(self.cluster)

    def is_destroyed(self) -> None:
        stacks.playbook(self.cluster, "playbooks/uninstall.yml", "-e", "destroy=pgmahout")
        found = self.cluster.everywhere(lambda host: self.cluster.on(host, "find", "/var/lib/postgresql", "-maxdepth", "3", "-name", "PG_VERSION"))
        assert found == ["/var/lib/postgresql/15/other/PG_VERSION", "", ""]


@pytest.fixture(scope="module")
def adoption(cluster):
    return Adoption(cluster)


@stories(adoption=(kinds.BARE, (
    Adoption.is_in_use, Adoption.is_described, Adoption.waits_for_its_restart, Adoption.becomes_the_cluster, Adoption.is_as_it_was,
    Adoption.keeps_its_standby, Adoption.survives_its_first_server, Adoption.is_destroyed)))
def test_adoption(adoption, step):
    step(adoption)
