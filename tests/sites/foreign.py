"""The way in from a Patroni cluster that was set up by hand."""

import json
import re

from failoverlib import lab, watch
from failoverlib.cluster import AS_POSTGRES, HANGS, LEDGER_PASSWORD, wait_for
from failoverlib.operations import REFUSED, once_allowed, pgmahout
from lablib.systems import SYSTEM
from steps import changed
from two_sites import NORTH, SOUTH, Site, has_caught_up, ledger, link

theirs, ours = Site(SOUTH), Site(NORTH)
BINARIES = f"/usr/lib/postgresql/{SYSTEM.postgresql}/bin"
CERTIFICATE = "/etc/ssl/certs/ssl-cert-snakeoil.pem"
DATA = "/var/lib/postgresql/theirs"
INSTALL = f"""mkdir -p /etc/postgresql-common && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf
apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy -o Dpkg::Options::=--force-confold install \\
  postgresql-{SYSTEM.postgresql} patroni python3-etcd etcd-server ssl-cert"""
FOLLOWERS = "FROM pg_stat_replication WHERE usename <> 'replicator'"
ETCD = f"ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379\nETCD_ADVERTISE_CLIENT_URLS=http://{SOUTH[0].address}:2379\n"
RULES = ["local all all trust", "local replication all trust", "host replication replicator 10.0.1.0/24 scram-sha-256",
         "host all all 10.0.1.0/24 scram-sha-256"]


def configure(node, first_rules=()):
    theirs.put(node.name, "/etc/patroni/config.yml", json.dumps({
        "scope": "theirs", "name": node.name, "etcd3": {"hosts": f"{SOUTH[0].address}:2379"},
        "restapi": {"listen": f"{node.address}:8008", "connect_address": f"{node.address}:8008"},
        "bootstrap": {"dcs": {"synchronous_mode": True, "postgresql": {"parameters": {"max_connections": 300, "wal_keep_size": "1GB"}}},
                      "initdb": [{"encoding": "UTF8"}, {"locale": "C.UTF-8"}, "data-checksums"]},
        "postgresql": {
            "listen": "0.0.0.0:5432", "connect_address": f"{node.address}:5432", "data_dir": DATA, "bin_dir": BINARIES,
            "use_unix_socket": True, "use_unix_socket_repl": True,
            "authentication": {"superuser": {"username": "postgres", "password": "Theirs-1"},
                               "replication": {"username": "replicator", "password": "Theirs-2"}},
            "parameters": {"unix_socket_directories": "/run/postgresql", "ssl": "on",
                           "ssl_cert_file": CERTIFICATE,
                           "ssl_key_file": "/etc/ssl/private/ssl-cert-snakeoil.key"},
            "pg_hba": [*first_rules, *RULES]}}).encode())


def patronictl(*words):
    return theirs.on("south1", "patronictl", "-c", "/etc/patroni/config.yml", *words, seconds=120)


def a_plain_patroni_is_in_use(cluster, tmp_path):
    theirs.everywhere(lambda host: theirs.on(host, "sh", "-ec", INSTALL, seconds=600))
    theirs.put("south1", "/etc/default/etcd", ETCD.encode())
    theirs.on("south1", "systemctl", "restart", "etcd")
    for node in SOUTH:
        configure(node)
        theirs.on(node.name, "systemctl", "restart", "patroni")
    assert wait_for(lambda: len([each for each in theirs.followers() if each]) == 2, HANGS, 1)
    theirs.sql(theirs.primary(), f"CREATE ROLE ledger LOGIN PASSWORD '{LEDGER_PASSWORD}'")
    theirs.sql(theirs.primary(), "CREATE DATABASE ledger OWNER ledger")
    theirs.sql(theirs.primary(), "CREATE UNLOGGED TABLE cache AS SELECT 1")
    for host in theirs.names:
        theirs.sql(host, "ALTER SYSTEM SET archive_command = '/bin/true'")
    watch.make_tables(cluster)
    link(cluster)


def a_new_cluster_follows_it(cluster, tmp_path):
    ours.describe("--migrates-from", ",".join(node.address for node in SOUTH))
    assert "pgmahout_migrates_from_ca" in pgmahout(ours, "site", "admit").said
    with (ours.inventory / "group_vars/postgres/other_site.yml").open("a") as file:
        print("pgmahout_migrates_from_ca:", json.dumps("\n".join(theirs.on(host, "cat", CERTIFICATE) for host in theirs.names)), file=file)
    admitted = pgmahout(ours, "site", "admit")
    assert admitted.code == 0, admitted.said
    theirs.put(theirs.primary(), "/tmp/admit.sql", admitted.said.encode())
    theirs.on(theirs.primary(), *AS_POSTGRES, "psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-f", "/tmp/admit.sql")
    for node in SOUTH:
        configure(node, re.findall(r"^--   (host .*)", admitted.said, re.M))
        theirs.on(node.name, "systemctl", "reload", "patroni")
    lab.play_site(ours)
    has_caught_up(ours, theirs.node(theirs.primary()))


def it_follows_no_server_with_another_certificate(cluster, tmp_path):
    primary = theirs.primary()

    def present(script):
        theirs.on(primary, "sh", "-ec", script)
        theirs.sql(primary, "SELECT pg_reload_conf(), pg_sleep(1)")
        theirs.sql(primary, f"SELECT pg_terminate_backend(pid) {FOLLOWERS}")

    present(f"cp {CERTIFICATE} /tmp/kept; openssl req -x509 -key /etc/ssl/private/ssl-cert-snakeoil.key -subj /CN=stranger -out {CERTIFICATE}")
    assert not wait_for(lambda: theirs.sql(primary, f"SELECT count(*) {FOLLOWERS}") != "0", 15)
    present(f"cp /tmp/kept {CERTIFICATE}")
    has_caught_up(ours, theirs.node(primary))


def it_stops_where_any_standby_would_acknowledge(cluster, tmp_path):
    primary = theirs.primary()
    patronictl("edit-config", "--force", "-s", "synchronous_mode_strict=true")
    for host in theirs.others(primary):
        theirs.on(host, "systemctl", "stop", "patroni", seconds=90)
    assert wait_for(lambda: theirs.sql(primary, "SHOW synchronous_standby_names") == "*", HANGS)
    assert wait_for(lambda: theirs.sql(primary, "SELECT count(*) FROM pg_stat_replication") == "0", HANGS)
    assert not wait_for(lambda: any(ours.followers()), 10)
    assert "would acknowledge" in " ".join(pgmahout(ours, "status").said.split())
    for host in theirs.others(primary):
        theirs.on(host, "systemctl", "start", "patroni")
    patronictl("edit-config", "--force", "-s", "synchronous_mode_strict=false")
    has_caught_up(ours, theirs.node(primary))


def it_takes_over_and_loses_no_row(cluster, tmp_path):
    with ledger(cluster, tmp_path, route="list") as client:
        patronictl("switchover", "--force")
        client.flows()
        primary = theirs.primary()
        has_caught_up(ours, theirs.node(primary))
        assert once_allowed(ours, "site", "promote", "--yes").code == REFUSED
        patronictl("pause", "--wait")
        theirs.on(primary, *AS_POSTGRES, f"{BINARIES}/pg_ctl", "stop", "-D", DATA, "-m", "fast")
        said = " ".join(changed(ours, "site", "promote").said.split())
        assert "nothing was lost" in said and "public.cache" in said, said
        assert "/bin/true" not in ours.sql(ours.primary(), "SHOW archive_command")
        print(f"      clients waited {client.gap_since(client.receipts().begun):.1f} s at most")
    theirs.lab("kill", *theirs.names)


STEPS = (a_plain_patroni_is_in_use, a_new_cluster_follows_it, it_follows_no_server_with_another_certificate,
         it_stops_where_any_standby_would_acknowledge, it_takes_over_and_loses_no_row)
