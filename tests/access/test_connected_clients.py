"""A run stops for exactly the connected clients that the real ports would refuse afterwards, and its advice keeps them."""
import json
import os
import re
import signal
import subprocess
from contextlib import closing
from pathlib import Path

import pytest
import yaml
from node import AS_POSTGRES, BIN, CLIENTS, PASSWORD, VARIABLES, rule, run

pytestmark = pytest.mark.apart
CLIENT = CLIENTS[0]
SCRIPT = Path(__file__).resolve().parents[2] / "roles/cluster_state/files/list_clients"
CLEAR = {"sslmode": "disable"}
REJECT_BOB = {"postgresql_hba": [rule("bob", "all", "reject")]}
# The settings before, the client, the change, and the setting that the advice must name.
CASES = {
    "clear text": ({}, (5432, "ann"), CLEAR, {"tls": "required"}, "tls"),
    "clear text behind HAProxy": ({}, (5000, "ann"), CLEAR, {"tls": "required"}, "tls"),
    "clear text at PgBouncer": ({}, (6432, "ann"), CLEAR, {"tls": "required"}, "tls"),
    "clear text at Pgpool-II": ({}, (9999, "ann"), CLEAR, {"tls": "required"}, "tls"),
    "a client that encrypts": ({}, (5000, "ann"), {}, {"tls": "required"}, None),
    "a superuser": ({"superuser_from_network": True}, (5432, "dba"), {}, {"superuser_from_network": None}, "superuser_from_network"),
    "port 9999": ({}, (9999, "ann"), {}, {"pgpool_networks": None}, "pgpool_networks"),
    "another port than 9999": ({}, (5432, "ann"), {}, {"pgpool_networks": None}, None),
    "a second pooled role": ({}, (6432, "bob"), {}, {"pgbouncer_users": None}, "pgbouncer_users"),
    "the first pooled role": ({}, (6432, "ann"), {}, {"pgbouncer_users": None}, None),
    "a new rule": ({}, (5001, "bob"), {}, REJECT_BOB, "postgresql_hba"),
    "a rule for somebody else": ({}, (5432, "Eve Ng"), {}, REJECT_BOB, None),
    "narrower networks": ({}, (5000, "ann"), {}, {"client_networks": "10.0.0.128/25"}, "client_networks"),
}


def objection(node, variables):
    """As the role asks it."""
    listed = run(*AS_POSTGRES, "sh", "-s", BIN, "/run/postgresql", 5432, "postgres", "/run/pgmahout-pooler", 6432, input=SCRIPT.read_text())
    wanted = json.loads(node.render({f"pgmahout_{name}": value for name, value in variables.items()}).stdout)
    given = {"cluster": wanted["cluster"], "users": wanted["users"], "running": node.rendered["cluster"],
             "nodes": [{"name": "node1", "value": {"stdout": listed.stdout}}]}
    done = subprocess.run([node.build / "tools/pgmahout", "answer-role", "clients"], input=json.dumps(given), capture_output=True, text=True, check=False)
    assert done.returncode in (0, 4), done.stderr
    return " ".join(done.stderr.split())


@pytest.fixture
def alone(node):
    """Without the sessions that earlier clients have left in the pools."""
    node.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE client_addr IS NOT NULL")
    return node


@pytest.mark.parametrize("name", CASES)
def test_a_change(alone, name):
    before, who, how, change, setting = CASES[name]
    alone.configure(**before)
    with closing(alone.connect(CLIENT, *who, **how)) as session:
        session.cursor().execute("SELECT 1")
        assert not objection(alone, before)
        said = objection(alone, before | change)
        advice = {key.removeprefix("pgmahout_"): value for line in re.findall("`(.*?)`", said) for key, value in yaml.safe_load(line).items()}
        assert list(advice) == ([setting] if setting else []), said
        assert not objection(alone, before | change | advice)
    if name != "narrower networks":  # which the probe needs
        alone.configure(**before | change)
        assert bool(alone.refusal(CLIENT, *who, **how)) == bool(setting)
    if setting:
        assert "pgmahout_shut_out_clients=true" in said and (who[1] in said or CLIENT in said)
        alone.configure(**before | change | advice)
        assert not alone.refusal(CLIENT, *who, **how)


def test_a_new_password_of_an_idle_pooled_client(alone):
    alone.configure()
    users = [user | {"password": "another password"} if user["name"] == "bob" else user for user in VARIABLES["pgmahout_users"]]
    assert not objection(alone, {"users": users})
    with closing(alone.connect(CLIENT, 6432, "bob")):
        said = objection(alone, {"users": users})
    assert f"bob in shop from {CLIENT} at port 6432" in said and "put the password of bob back" in said
    assert PASSWORD not in said and "another password" not in said and "SCRAM" not in said


def test_a_client_of_an_address_that_has_left_is_gone(alone):
    """The socket stays for minutes after the virtual IP has moved."""
    alone.configure()
    address, narrower = CLIENTS[1], {"client_networks": "10.0.0.0/26"}
    with closing(alone.connect(address, 5000, "ann")):
        assert address in objection(alone, narrower)
        run("ip", "address", "del", f"{address}/32", "dev", "lo")
        try:
            assert address in run("ss", "-Htn", "state", "established").stdout
            assert not objection(alone, narrower)
        finally:
            run("ip", "address", "add", f"{address}/32", "dev", "lo")


def test_a_server_that_does_not_answer_may_have_clients(alone):
    alone.configure()
    with closing(alone.connect(CLIENT, 5432, "ann", **CLEAR)):
        backend = alone.sql("SELECT pid FROM pg_stat_activity WHERE usename = 'ann'").split()[0]
        postmaster = int(Path(f"/proc/{backend}/stat").read_text().rpartition(")")[2].split()[1])
        os.kill(postmaster, signal.SIGSTOP)
        try:
            said, without_a_change = objection(alone, {"tls": "required"}), objection(alone, {})
        finally:
            os.kill(postmaster, signal.SIGCONT)
    assert "changes pgmahout_tls, and PostgreSQL on" in said and "pgmahout_shut_out_clients=true" in said and not without_a_change
