"""What render --target cnpg writes, lists and refuses."""

import socket
import subprocess

import pytest
from manifests import AWKWARD, FULL, lab_inventory, objects_in, render, secrets, specs

INVALID, USAGE = 3, 2


@pytest.fixture
def rendered(pgmahout, here):
    def with_settings(settings, *words):
        done = render(pgmahout, lab_inventory(here, settings), here / "out", *words)
        assert done.returncode == 0, done.stdout
        return objects_in(here / "out"), done.stdout
    return with_settings


def test_the_objects_say_what_the_inventory_says(rendered):
    objects, said = rendered(FULL, "--secrets")
    (cluster,) = specs(objects, "Cluster")
    server = cluster["postgresql"]
    assert (cluster["instances"], cluster["imageName"].rpartition(":")[2]) == (3, "15-standard-trixie")
    assert server["synchronous"] == {"method": "any", "number": 1, "dataDurability": "required", "failoverQuorum": True}
    assert (server["parameters"]["shared_buffers"], server["parameters"]["jit"]) == ("128MB", "off")
    assert server["shared_preload_libraries"] == ["pg_stat_statements", "auto_explain"]
    assert "shared_preload_libraries" not in server["parameters"]
    assert [" ".join(rule.split()) for rule in server["pg_hba"]] == [
        "hostnossl all all all reject", 'host "a b" app 10.9.0.0/16 md5', "host all all 10.42.0.0/16 scram-sha-256",
        "host all all 10.0.0.0/24 scram-sha-256", "host all all all reject"]
    assert cluster["managed"]["roles"][-1] == {"name": "app", "login": True, "createdb": True, "inherit": False, "inRoles": ["on", "pg_monitor"],
                                               "passwordSecret": {"name": "my-shop-role-app"}}
    assert specs(objects, "Database")[-1] == {"cluster": {"name": "my-shop"}, "name": "shop", "owner": "postgres", "locale": "de_DE.UTF-8",
                                              "encoding": "UTF8", "template": "template0", "extensions": [{"name": "pg_trgm"}]}
    assert specs(objects, "Pooler")[0]["pgbouncer"]["poolMode"] == "transaction"
    store = specs(objects, "ObjectStore")[0]["configuration"]
    assert (store["endpointURL"], store["destinationPath"]) == ("https://s3.example.com:9000", "s3://bucket/folder/cnpg")
    assert secrets(objects)[store["s3Credentials"]["secretAccessKey"]["name"]]["secret"] == FULL["pgmahout_backup_secret"]
    assert specs(objects, "ScheduledBackup")[0]["schedule"] == "0 30 23 * * 3,6"
    for lacking in ("splitting of reads", "access rules of the type local", "their encryption"):
        assert lacking in said.partition("not carried over:")[2]


def test_the_operator_keeps_the_extensions_that_it_manages(rendered):
    objects, _ = rendered({"pgmahout_extensions": [{"name": name, "database": "postgres"} for name in ("pg_stat_statements", "pgaudit")]})
    assert {"pg_stat_statements", "pgaudit"} <= {name.partition(".")[0] for name in specs(objects, "Cluster")[0]["postgresql"]["parameters"]}


@pytest.mark.parametrize("network, sslmode, answer", (
    ("127.0.0.1/32", "require", "no password supplied"), ("127.0.0.1/32", "disable", "SSL required"), ("10.42.0.0/16", "require", "login rejected")))
def test_the_pooler_keeps_the_limits_on_encryption_and_addresses(pgmahout, here, network, sslmode, answer):
    """A real PgBouncer, with the operator's defaults and its last rule."""
    subprocess.run([pgmahout, "init", here / "mine", "--system", "debian13", "--vip", "10.0.0.9", "--nodes", "a=10.0.0.1,b=10.0.0.2"], check=True)
    assert render(pgmahout, here / "mine", here / "out", "-e", f"pgmahout_kubernetes_networks={network}").returncode == 0
    wanted = specs(objects_in(here / "out"), "Pooler")[0]["pgbouncer"]
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=pooler", "-keyout", here / "pem", "-out", here / "pem"], check=True)
    (here / "hba").write_text("\n".join([*wanted.get("pg_hba", []), "host all all 0.0.0.0/0 md5\n"]))
    (here / "users").write_text('"app" "Pass-word-of-app"\n')
    settings = {"listen_addr": "127.0.0.1", "listen_port": port, "unix_socket_dir": "", "auth_type": "hba", "auth_hba_file": here / "hba",
                "auth_file": here / "users", "client_tls_sslmode": "prefer", "client_tls_key_file": here / "pem", "client_tls_cert_file": here / "pem",
                **wanted["parameters"]}
    (here / "ini").write_text("[databases]\n* = host=/nowhere\n[pgbouncer]\n" + "".join(f"{name} = {value}\n" for name, value in settings.items()))
    subprocess.run(["chown", "-R", "nobody", here], check=True)
    with subprocess.Popen(["/usr/sbin/pgbouncer", "-u", "nobody", here / "ini"], stderr=subprocess.PIPE, text=True) as pooler:
        try:
            assert any("process up" in line for line in pooler.stderr)
            said = subprocess.run(["psql", "-Xw", f"host=127.0.0.1 port={port} user=app sslmode={sslmode}"], capture_output=True, text=True, timeout=60)
        finally:
            pooler.kill()
    assert answer in said.stderr


def test_text_stays_text(rendered):
    objects, _ = rendered(FULL, "--secrets")
    (cluster,) = specs(objects, "Cluster")
    assert [cluster["postgresql"]["parameters"][f"my.text{number}"] for number in range(len(AWKWARD))] == AWKWARD
    assert [each["name"] for each in specs(objects, "Database")][:-1] == AWKWARD
    assert [secrets(objects)[role["passwordSecret"]["name"]] for role in cluster["managed"]["roles"]] == [
        {"username": user["name"], "password": user["password"]} for user in FULL["pgmahout_users"]]


@pytest.mark.parametrize("words", ((), ("--secrets",)))
def test_secrets_are_written_only_when_asked_for_and_only_to_their_file(rendered, here, words):
    link = {"my.link": "host=far password=Pass-word-far"}
    objects, said = rendered(dict(FULL, pgmahout_postgresql_settings=link), *words)
    assert bool(secrets(objects)) == (here / "out/secrets.yaml").exists() == bool(words)
    assert "the parameter my.link" in said
    for text in [said, *(path.read_text() for path in (here / "out").iterdir() if path.name != "secrets.yaml")]:
        assert not [secret for secret in ("Pass-word", "of-the-store", "kind: \"Secret\"") if secret in text]
    if words:
        assert (here / "out/secrets.yaml").stat().st_mode & 0o777 == 0o600


def test_a_diff_shows_no_secret(pgmahout, rendered, here):
    rendered(FULL, "--secrets")
    assert render(pgmahout, here / "inventory", here / "out", "--secrets", "--diff").returncode == 0
    done = render(pgmahout, here / "inventory", here / "out", "--secrets", "--diff", "-e", "pgmahout_backup_key=Another-key")
    assert (done.returncode, done.stdout.splitlines()[-1]) == (1, "Secret file secrets.yaml differs")


@pytest.mark.parametrize("settings, synchronous", (
    ({"pgmahout_synchronous": "off", "pgmahout_durability": "preferred"}, None),
    ({"pgmahout_synchronous": "priority", "pgmahout_standbys_lost": "degrade", "pgmahout_durability": "preferred"},
     {"method": "first", "number": 1, "dataDurability": "preferred", "failoverQuorum": False})))
def test_other_kinds_of_replication(rendered, settings, synchronous):
    assert specs(rendered(settings)[0], "Cluster")[0]["postgresql"].get("synchronous") == synchronous


def test_backups_in_a_directory_are_said_to_stay_behind(rendered):
    objects, said = rendered({"pgmahout_backup_target": "/srv/backups"})
    assert "ALL BACKUPS" in said and not specs(objects, "ObjectStore") and "plugins" not in specs(objects, "Cluster")[0]


def test_the_slots_library_and_our_own_roles_are_said_to_stay_behind(rendered):
    objects, said = rendered({
        "pgmahout_postgresql_settings": {"PG_Failover_Slots.worker_nap_time": "5s", "shared_preload_libraries": "pg_failover_slots, auto_explain"},
        "pgmahout_users": [{"name": "app", "password": "Pass-word-of-app", "groups": ["repl", "pgpool", "postgres", "pg_monitor"]}],
        "pgmahout_databases": [{"name": "shop", "owner": "repl"}, {"name": "till"}]})
    (cluster,) = specs(objects, "Cluster")
    assert "pg_failover_slots" not in str(cluster)
    assert cluster["managed"]["roles"][0]["inRoles"] == ["postgres", "pg_monitor"]
    assert [each["owner"] for each in specs(objects, "Database")] == ["postgres", "postgres"]
    lines = [line.strip() for line in said.partition("not carried over:")[2].splitlines()]
    assert [line for line in lines if line.startswith(("the parameter", "the library", "the membership", "the owner"))] == [
        "the parameter PG_Failover_Slots.worker_nap_time", "the library pg_failover_slots", "the membership of app in the role repl",
        "the membership of app in the role pgpool", "the owner repl of the database shop: it is postgres there"]


PARAMETERS = "pgmahout_postgresql_settings"
LDAP = {"type": "host", "database": "all", "user": "all", "address": "10.9.0.0/16", "method": "ldap",
        "options": "ldapserver=far ldapbasedn=o ldapbindpasswd=Pass-word-far"}


@pytest.mark.parametrize("key, value, message", (
    (PARAMETERS, {"Log_Directory": "/var/log"}, "does not let you set Log_Directory"),
    (PARAMETERS, {"synchronous_standby_names": "a"}, "does not let you set"),
    (PARAMETERS, {"wal_log_hints": "off"}, "needs wal_log_hints"),
    (PARAMETERS, {"wal_level": "archive"}, "replica or logical"),
    (PARAMETERS, {"shared_buffers": "2049MB"}, "more than a pod's 2048 MiB"),
    (PARAMETERS, {"min_wal_size": "1GB"}, "min_wal_size below max_wal_size"),
    (PARAMETERS, {"max_wal_size": 64}, "min_wal_size below max_wal_size"),
    ("pgmahout_synchronous_confirmations", 3, "pgmahout_synchronous_confirmations"),
    ("pgmahout_kubernetes_image", "registry.example/postgresql:latest", "does not begin with 15"),
    ("pgmahout_kubernetes_image", "registry.example:15/postgresql@sha256:15ab", "does not begin with 15"),
    ("pgmahout_kubernetes_image", "registry.example/postgresql:17.2", "does not begin with 15"),
    ("pgmahout_kubernetes_name", "a" * 51, "does not take the name"),
    ("pgmahout_cluster_name", "1st", "set pgmahout_kubernetes_name"),
    ("pgmahout_kubernetes_storage_gb", 0, "pgmahout_kubernetes_storage_gb"),
    ("pgmahout_postgresql_version", 12, "pgmahout_postgresql_version"),
    ("pgmahout_users", [{"name": "cnpg_mine", "password": "Pass-word-of-mine"}], "reserves the role cnpg_mine"),
    ("pgmahout_users", [{"name": "streaming_replica", "password": "Pass-word-of-mine"}], "reserves the role"),
    ("pgmahout_postgresql_hba", [LDAP], "has a secret")))
def test_what_the_operator_would_refuse_is_refused_at_its_line(pgmahout, here, key, value, message):
    done = render(pgmahout, lab_inventory(here, {key: value}), here / "out")
    assert done.returncode == INVALID and not (here / "out").exists() and "Pass-word" not in done.stdout
    assert [each for each in done.stdout.split("pgmahout: ") if "zz.yml:2:" in each and message in each], done.stdout


@pytest.mark.parametrize("settings, words, code, message", (
    ({PARAMETERS: {"shared_bufers": "1GB"}}, (), INVALID, "does not know the parameter shared_bufers"),
    ({"pgmahout_kubernetes_networks": ""}, (), INVALID, "anybody could log in from anywhere"),
    ({"pgmahout_superuser": "root", "pgmahout_kubernetes_networks": "10.42.0.0/16"}, ("--replica",), INVALID, "superuser is postgres"),
    ({}, ("--json",), USAGE, "--out DIR")))
def test_further_refusals(pgmahout, here, settings, words, code, message):
    done = render(pgmahout, lab_inventory(here, settings), here / "out", *words)
    assert done.returncode == code and message in done.stdout and not (here / "out").exists(), done.stdout
