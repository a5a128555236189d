"""A cluster whose inventory was written by hand, and names no setting. Each test builds on the one before."""

import json
import re
import subprocess
import sys
from contextlib import contextmanager

import pytest
from failoverlib import kinds, lab, site
from failoverlib.cluster import HANGS, INVENTORY, LEDGER_PASSWORD, NAME, STACK, Cluster, Failed, run, wait_for
from failoverlib.initial import OF_THE_LAB
from failoverlib.operations import pgmahout
from lablib.systems import SYSTEM
from steps import ask, changed, clients_home, is_healthy, session

SECRETS = {f"pgmahout_{name}": f"the0{name}0of0this0test".replace("_", "0")
           for name in ("postgres_password", "replication_password", "pgpool_password", "watchdog_key", "password_key")}
USERS = {"pgmahout_users": [{"name": name, "password": LEDGER_PASSWORD} for name in ("ledger", "reports")],
         "pgmahout_databases": [{"name": "ledger", "owner": "ledger", "readers": ["reports"]}]}
KEEPER = "postgres3"
VERIFIED = "sslmode=verify-full sslrootcert=ca.crt"
PASSPHRASE = "the-passphrase-that-is-new"
SECOND = "/srv/shared/second"
TIES = """CREATE EXTENSION postgres_fdw; CREATE EXTENSION file_fdw; CREATE SERVER files FOREIGN DATA WRAPPER file_fdw;
CREATE SERVER production FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '{vip}', port '5000', dbname 'ledger');
CREATE USER MAPPING FOR PUBLIC SERVER production OPTIONS (user 'ledger', password '{password}');
CREATE FOREIGN TABLE of_production (oid oid) SERVER production OPTIONS (schema_name 'pg_catalog', table_name 'pg_largeobject_metadata');
CREATE FOREIGN TABLE of_a_program (line text) SERVER files OPTIONS (program 'echo production')"""
HOOK = """import http.server
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.path, self.rfile.read(int(self.headers["Content-Length"])).decode().strip(), flush=True)
        self.send_response_only(200); self.end_headers()
http.server.HTTPServer(("", 8099), Hook).serve_forever()"""


def write(name, settings):
    (INVENTORY / f"group_vars/postgres/{name}.yml").write_text(json.dumps(settings), "utf-8")


def by_hand():
    cluster = Cluster(NAME, INVENTORY)
    (INVENTORY / "group_vars/postgres").mkdir(parents=True)
    (INVENTORY / "hosts.yml").write_text(json.dumps({"postgres": {"hosts": {node.name: {"ansible_host": node.address} for node in cluster.nodes}}}))
    (INVENTORY / "group_vars/postgres/lab.yml").write_text(OF_THE_LAB.format(name=NAME, password=LEDGER_PASSWORD))
    write("mine", {"pgmahout_network": "10.0.0.0/24", "pgmahout_vip": cluster.vip, "ansible_user": "debian", **SECRETS, **USERS,
                   **({"pgmahout_stack": STACK} if STACK == "patroni" else {})})
    return cluster


pytestmark = pytest.mark.cluster(kinds.Kind(by_hand, kinds.deploy, "by-hand"))


def at(cluster, port, user="ledger", more=VERIFIED):
    return f"host={cluster.vip} port={port} user={user} dbname=ledger connect_timeout=10 {more}"


def status(cluster):
    return " ".join(pgmahout(cluster, "status").said.split())


def is_restored(cluster, mark):
    ended = pgmahout(cluster, "restore", "--database", "ledger", "--table", "notes", "--to-name", mark, "--out", "-", "--yes")
    assert ended.code == 0 and "written before the mistake" in ended.said, ended.said


def fill(cluster, host, disk, free_megabytes):
    cluster.on(host, "sh", "-ec", f"cd {disk}; rm -f data; fallocate -l $(($(df -m --output=avail . | tail -n 1) - {free_megabytes}))M data")


def fetched(cluster, *words):
    return run(*cluster.argv("run", "--", "env", "-C", clients_home(cluster), "curl", "-sS", "-m", "10", "--cacert", "ca.crt", "-w",
                             " %{http_code}", *words)).stdout


def test_it_has_its_systems_versions_and_admits_only_the_safe_ways(cluster):
    clients_home(cluster).mkdir(exist_ok=True)
    assert pgmahout(cluster, "connection-string", "--ca-file", clients_home(cluster) / "ca.crt").code == 0
    assert ask(cluster, at(cluster, 5000), "SHOW server_version").startswith(f"{SYSTEM.postgresql}.")
    assert "no encryption" in ask(cluster, at(cluster, 5000, more="sslmode=disable"), "SELECT 1")
    for port in (5000, 5432):
        assert "rejects" in ask(cluster, at(cluster, port, "postgres"), "SELECT 1", SECRETS["pgmahout_postgres_password"])
    assert "refused" in ask(cluster, at(cluster, 9999), "SELECT 1")
    if STACK == "pgpool":
        nodes = cluster.on("postgres1", "sudo", "-iu", "postgres", "psql", "-At", "-h", cluster.vip, "-p", "9999", "-U", "pgpool", "postgres",
                           "-c", "show pool_nodes")
        assert nodes.count("|up|") >= 3
    assert pgmahout(cluster, "apply", seconds=600).code == 0  # the readers' rights on the tables of the lab


def test_the_pool_forgets_and_admits_one_role(cluster):
    with session(cluster, at(cluster, 6432)) as say:
        assert say("SET app.tenant = 'A'; SET IntervalStyle = iso_8601; SELECT current_setting('app.tenant'), '1 day'::interval;") == "|P1D"
    assert ask(cluster, at(cluster, 6432), "SELECT '1 day'::interval") == "1 day"
    assert ask(cluster, at(cluster, 5000, "reports"), "SELECT 1") == "1"
    assert "FATAL" in ask(cluster, at(cluster, 6432, "reports"), "SELECT 1")
    assert "pgmahout_pgbouncer_users" in pgmahout(cluster, "connection-string", "--pooled", "-U", "reports").said
    script = clients_home(cluster) / "select.sql"
    script.write_text("SELECT count(*) FROM ledger WHERE id = :client_id;")
    assert "number of failed transactions: 0" in cluster.lab(
        "run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", "pgbench", "-n", "-M", "prepared", "-c", "8", "-t", "200", "-f", script,
        at(cluster, 6432, more=""))


def test_later_row_security_holds_for_readers(cluster):
    ask(cluster, at(cluster, 5000), "CREATE TABLE rows (id int) PARTITION BY LIST (id); CREATE TABLE part PARTITION OF rows DEFAULT")
    assert ask(cluster, at(cluster, 5000, "reports"), "SELECT count(*) FROM part") == "0"
    ask(cluster, at(cluster, 5000), "ALTER TABLE rows ENABLE ROW LEVEL SECURITY")
    assert wait_for(lambda: "permission denied" in ask(cluster, at(cluster, 5000, "reports"), "TABLE part"), HANGS)
    ask(cluster, at(cluster, 5000), "CREATE TABLE later (id int)")
    assert wait_for(lambda: ask(cluster, at(cluster, 5000, "reports"), "SELECT count(*) FROM later") == "0", HANGS)


def test_a_dropped_table_comes_back_and_status_names_what_is_open(cluster):
    assert wait_for(lambda: "was intact" in status(cluster), HANGS, 2), status(cluster)
    ask(cluster, at(cluster, 5000), "CREATE TABLE notes AS SELECT 'written before the mistake'::text AS note")
    assert pgmahout(cluster, "backup", "mark", "first").code == 0
    ask(cluster, at(cluster, 5000), "DROP TABLE notes")
    is_restored(cluster, "first")
    ended = pgmahout(cluster, "status")
    said = " ".join(ended.said.split())
    assert ended.code == 0 and f"the backups lie only on {KEEPER}" in said and "alerts reach nobody" in said and "all is well" not in said, said
    changed(cluster, "switchover", "--to", KEEPER)
    assert pgmahout(cluster, "backup").code == 0
    is_restored(cluster, "first")


def test_a_run_spares_a_connected_client(cluster):
    write("more", {"pgmahout_postgresql_hba": [{"type": "host", "database": "all", "user": "reports", "address": "all", "method": "reject"}]})
    with session(cluster, at(cluster, 5001, "reports")) as say:
        assert say("SELECT 1;") == "1"
        done = lab.run_playbook(cluster, "site.yml")
        assert done.returncode != 0 and not site.CHANGED.findall(done.stdout)
        said = " ".join(done.stdout.split())
        assert "reports in ledger through HAProxy" in said and "pgmahout_postgresql_hba: []" in said


def test_monitoring_gives_nothing_away_and_the_backups_move_to_another_node(cluster):
    cluster.on("postgres2", "sh", "-ec", "mkdir -p /mnt/small; mount -t tmpfs -o size=400m,mode=755 tmpfs /mnt/small")
    write("more", {"pgmahout_backup_target": "ssh://postgres2/mnt/small/backups", "pgmahout_accept_backups_on_nodes": True,
                   "pgmahout_alert_receivers": "http://10.0.0.1:8099/hook/THE-KEY", "pgmahout_alert_heartbeat": "http://10.0.0.1:8099/THE-KEY?beat"})
    with subprocess.Popen(cluster.argv("run", "--", "timeout", "900", sys.executable, "-c", HOOK), stdout=subprocess.PIPE, text=True) as hook:
        try:
            lab.play_site(cluster, "--skip-tags", "verify")
            assert next(line for line in hook.stdout if line.startswith("/THE-KEY?beat {"))
        finally:
            hook.terminate()
    page, password = re.search(r"(https://\S+).*password: (\S+)", pgmahout(cluster, "status-page").said, re.S).groups()
    assert fetched(cluster, page).endswith(" 401") and fetched(cluster, "-u", f"pgmahout:{password}", page).endswith(" 200")
    address = cluster.nodes[0].address
    assert all(fetched(cluster, f"http://{address}:{port}/metrics").endswith(" 000") for port in (9093, 9100, 9187))
    shown = cluster.on("postgres2", "python3", "-c", f"import urllib.request as r; print(r.urlopen('http://{address}:9093/api/v2/status').read())")
    assert "webhook_configs" in shown and "THE-KEY" not in shown
    assert not cluster.on(KEEPER, "find", "/data1/pgsql/pgmahout-backups", "-type", "f")
    is_restored(cluster, "first")
    assert wait_for(lambda: status(cluster).endswith("all is well"), HANGS), status(cluster)


def test_backups_give_way_to_the_data(cluster):
    def fulls():
        return len(re.findall(r"^\S+F +full", pgmahout(cluster, "backup", "list").said, re.M))

    def leave_free(megabytes):
        fill(cluster, "postgres2", "/mnt/small", megabytes)

    ask(cluster, at(cluster, 5000), "CREATE TABLE notes AS SELECT 'written before the mistake'::text AS note")
    assert pgmahout(cluster, "backup", "--full").code == 0 and fulls() == 2
    ask(cluster, at(cluster, 5000), "CREATE TABLE noise AS SELECT sha512(n::text::bytea) FROM generate_series(1, 1000000) AS n")
    assert pgmahout(cluster, "backup", "mark", "noisy").code == 0 and pgmahout(cluster, "backup").code == 0
    leave_free(60)
    assert wait_for(lambda: fulls() == 1 and "deleted for lack of disk space" in status(cluster), HANGS), status(cluster)
    leave_free(20)
    assert wait_for(lambda: "none is left" in status(cluster), HANGS), status(cluster)
    leave_free(100)  # 50 MB are the data's, and the backup that went took 67.
    assert "too little for the data" in " ".join(pgmahout(cluster, "backup").said.split())
    cluster.on("postgres2", "sh", "-ec", "rm $(find /var/lib/pgmahout -name backup_outgrown)")  # as before the first backup
    leave_free(60)
    assert "too little for the data" in " ".join(pgmahout(cluster, "backup").said.split())
    assert wait_for(lambda: not cluster.on("postgres2", "find", "/mnt/small/backups", "-path", "*/backup/*F/*"), HANGS)
    ended = pgmahout(cluster, "backup")
    assert "too little for the data" in " ".join(ended.said.split()) and not cluster.on("postgres2", "find", "/mnt/small/backups", "-name", "*F")
    ask(cluster, at(cluster, 5000), "DROP TABLE noise")
    leave_free(300)
    assert not cluster.try_on("postgres2", "pgrep", "-f", "backup:[l]ocal")
    assert pgmahout(cluster, "backup").code == 0 and fulls() == 1


def test_a_new_passphrase_takes_a_new_folder(cluster):
    cluster.psql(cluster.primary(), "ledger", TIES.format(vip=cluster.vip, password=LEDGER_PASSWORD))
    assert cluster.psql(cluster.primary(), "ledger", "SELECT count(*) FROM of_production") == "0"
    assert pgmahout(cluster, "backup").code == 0
    cluster.on("postgres1", "install", "-d", "-m", "1777", SECOND)
    write("more", {"pgmahout_backup_target": "ssh://postgres1/srv/new", "pgmahout_backup_passphrase": PASSPHRASE,
                   "pgmahout_second_backup_target": SECOND})
    lab.play_site(cluster, "--skip-tags", "verify")
    assert pgmahout(cluster, "backup").code == 0


def test_the_backups_of_the_former_passphrase_stay_as_long_as_they_may(cluster):
    def is_gone(seconds):
        return wait_for(lambda: not cluster.try_on("postgres2", "ls", "/mnt/small/backups/pgmahout"), seconds)

    fill(cluster, "postgres2", "/mnt/small", 60)  # less than a fifth
    assert not is_gone(15)
    fill(cluster, "postgres2", "/mnt/small", 40)  # less than an eighth
    assert is_gone(HANGS) and wait_for(lambda: "postgres2: former backups were deleted for lack of disk space" in status(cluster), HANGS)


@contextmanager
def second_is_down(cluster):
    cluster.on("postgres1", "chmod", "0", SECOND)
    try:
        yield
    finally:
        cluster.on("postgres1", "chmod", "1777", SECOND)
    for host in cluster.names:
        assert wait_for(lambda: not cluster.on(host, "find", "/data1/pgsql", "-path", "*/waiting-second*/0*"), HANGS), host


def test_the_second_repository_gets_the_wal_that_a_restore_did_not_wait_for(cluster):
    assert wait_for(lambda: pgmahout(cluster, "backup", "--second").code == 0, HANGS, 5)
    with second_is_down(cluster):
        for _ in range(2):
            assert pgmahout(cluster, "backup", "mark", "third").code == 0
            cluster.sql(cluster.primary(), "SELECT pg_switch_wal()")
        ask(cluster, at(cluster, 5000), "DROP TABLE notes")
        changed(cluster, "restore", "--to-name", "third")
        host, late = next((host, found) for host in cluster.names
                          if (found := cluster.on(host, "find", "/data1/pgsql", "-name", "waiting-second-*", "!", "-empty")))
        refused = f"{late}/{'0' * 7}1{'0' * 16}"
        cluster.on(host, "install", "-o", "postgres", "/etc/hostname", refused)
        cluster.on("postgres1", "chmod", "1777", SECOND)
        assert wait_for(lambda: cluster.on(host, "find", late, "-type", "f") == refused, HANGS)
        assert wait_for(lambda: re.search(f"{host}:? second repository: WAL does not get", status(cluster)), HANGS), status(cluster)
        cluster.on(host, "rm", refused)
    is_healthy(cluster)
    assert wait_for(lambda: "WAL does not get" not in status(cluster), HANGS), status(cluster)
    ended = pgmahout(cluster, "restore", "--second", "--latest", "--database", "ledger", "--table", "notes", "--out", "-", "--yes")
    assert ended.code == 0 and "written before the mistake" in ended.said, ended.said


def test_a_copy_reaches_no_foreign_server_and_the_former_backups_expire(cluster, tmp_path):
    def folders(place):
        return cluster.on("postgres1", "ls", f"{place}/pgmahout/backup").split()

    def marks(place):
        return [mark.split("-")[0] for mark in cluster.try_on("postgres1", "ls", f"{place}/pgmahout/former").split()]

    # A copy of the first repository stands for that of a cluster elsewhere.
    assert pgmahout(cluster, "backup").code == 0
    cluster.on("postgres1", "sh", "-ec", "install -d -m 1777 /srv/shared/backups; cp -a /srv/new/pgmahout /srv/shared/backups")
    (tmp_path / "hosts.yml").write_text(json.dumps({"postgres": {
        "hosts": {f"far{n}": {"ansible_host": f"10.9.0.{n}"} for n in (1, 2, 3)},
        "vars": {"pgmahout_network": "10.9.0.0/24", "pgmahout_vip": "10.9.0.9", "pgmahout_backup_target": "/srv/shared/backups",
                 "pgmahout_postgresql_version": SYSTEM.postgresql, "pgmahout_backup_passphrase": PASSPHRASE, **SECRETS,
                 "pgmahout_postgres_password": "of0the0original", "pgmahout_replication_password": "of0the0original0too"}}}))
    (original,) = folders("/srv/new")
    with second_is_down(cluster):
        changed(cluster, "copy", "--from", tmp_path / "hosts.yml", "--allow-data-loss")
    is_healthy(cluster)
    primary = cluster.primary()
    assert cluster.psql(primary, "ledger", "TABLE notes") == "written before the mistake"
    for table, why in (("of_production", "user mapping not found"), ("of_a_program", 'program "false" failed')):
        with pytest.raises(Failed, match=why):
            cluster.psql(primary, "ledger", f"TABLE {table}")
    assert LEDGER_PASSWORD not in cluster.psql(primary, "ledger", "TABLE pg_user_mappings; TABLE pg_foreign_server")
    for option in ((), ("--second",)):
        assert wait_for(lambda: pgmahout(cluster, "backup", *option).code == 0, HANGS, 5)
    assert wait_for(lambda: marks("/srv/new") == marks(SECOND) == [original], HANGS)
    due = ("systemctl", "start", "pgmahout-backup")
    cluster.everywhere(lambda host: cluster.try_on(host, *due))
    assert original in folders("/srv/new")
    cluster.on("postgres1", "sh", "-ec", f"cd /srv/new/pgmahout/former; mv {original}-* {original}-1")
    assert wait_for(lambda: cluster.everywhere(lambda host: cluster.try_on(host, *due)) and original not in folders("/srv/new"), HANGS, 5)
    assert len(folders("/srv/new")) == 1 and original not in cluster.on("postgres1", "ls", "/srv/new/pgmahout/archive")
