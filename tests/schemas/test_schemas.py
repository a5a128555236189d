"""Checks pgmahout's JSON output against the schemas of docs/schemas.

tests/schemas/NAME/*.json are documents that the unit tests hold pgmahout to; they have to satisfy
docs/schemas/NAME.json. Then each is broken in every way that is easy to make: without one of its
fields, with one more, with another type. Every broken one has to be refused. At last the command
itself is run where no node answers.
"""
import copy
import json
import subprocess
from pathlib import Path

import jsonschema
import pytest

ROOT = Path(__file__).resolve().parents[2]
SCHEMAS = {file: json.loads(file.read_text(encoding="utf-8")) for file in sorted((ROOT / "docs/schemas").glob("*.json"))}
OK, NOT_WELL, USAGE, REFUSED, FAILED, NO_ANSWER = 0, 1, 2, 4, 5, 7
# Where documents are that are held to something else besides; and what only the command itself prints.
DOCUMENTS = {"cluster": "tests/render/golden/*/cluster.json"}
PRINTED_ONLY = ("render", "hosts")
# The fields of these are chosen by the user.
FREE = ("settings",)
# Not every cluster has them: of a server in use, of HAProxy, of backups, of monitoring.
NOT_ALWAYS = ("adopt", "instance", "proxy", "pooler", "entrance", "other_networks", "brake_ms",
              "backup", "trial", "archive_timeout", "monitoring", "prometheus_port",
              "alertmanager_port", "alertmanager_peer_port", "superuser_from_network", "shares_sessions", "for_nodes_only")
# pgmahout runs these where no node answers: the schema, the words, the exit code.
COMMANDS = (
    ("cluster", ("inventory",), OK),
    ("hosts", ("inventory", "--list"), OK),
    ("render", ("render", "--json"), OK),
    ("render", ("render", "--json", "-e", json.dumps({
        "pgmahout_backup_target": "/mnt/near", "pgmahout_second_backup_target": "/mnt/far",
        "pgmahout_databases": [{"name": "app", "readers": ["postgres"]}],
        "pgmahout_extensions": [{"name": "pg_cron", "database": "app"}]})), OK),
    ("cluster", ("inventory", "-e", "pgmahout_stack=patroni"), OK),
    ("render", ("render", "--json", "-e", "pgmahout_stack=patroni"), OK),
    ("status", ("status", "-e", "pgmahout_stack=patroni"), NO_ANSWER),
    ("history", ("history", "--deadline", "2"), NO_ANSWER),
    ("status", ("status",), NO_ANSWER),
    ("diagnose", ("diagnose", "--all"), NO_ANSWER),
    ("change", ("switchover", "--dry-run"), REFUSED),
    ("change", ("failover", "--yes"), REFUSED),
    ("change", ("rejoin", "n2", "--yes"), REFUSED),
    ("change", ("clone", "n2", "--yes"), REFUSED),
    ("change", ("pause", "--yes"), NO_ANSWER),
    ("change", ("resume", "--yes"), NO_ANSWER),
    ("change", ("fence", "n3", "--yes"), REFUSED),
    ("change", ("unfence", "n3", "--yes"), REFUSED),
    ("change", ("attach", "n3", "--yes"), REFUSED),
    ("change", ("restart", "--yes"), REFUSED),
    ("change", ("reload", "n1", "--yes"), REFUSED),
    ("change", ("restore", "--latest", "--yes"), REFUSED),
    ("change", ("update", "--yes"), REFUSED),
    ("change", ("reboot", "--yes"), REFUSED),
    ("change", ("reindex", "--yes"), REFUSED),
    ("change", ("drill", "crash", "--yes-break", "pgmahout"), REFUSED),
    ("change", ("drill", "crash", "--yes-break", "zoo"), REFUSED),
    ("change", ("drill", "crash"), USAGE),
    ("change", ("switchover", "--at", "2099-01-01T00:00", "--yes"), REFUSED),
    ("comparison", ("drill", *2 * ("--compare", str(ROOT / "tests/schemas/drill/whole.json"))), OK),
    ("verification", ("preflight",), NOT_WELL),
    ("verification", ("verify", "--deadline", "10"), NOT_WELL),
    ("bootstrap", ("bootstrap", "--check", "--playbook", str(ROOT / "site.yml")), FAILED),
)
# 192.0.2.0/24 is reserved for documentation (RFC 5737).
INVENTORY = """
postgres:
  vars:
    ansible_user: nobody
    pgmahout_network: 192.0.2.0/24
    pgmahout_vip: 192.0.2.10
    pgmahout_vip_interface: eth0
    pgmahout_postgres_password: a-password-of-nobody-1
    pgmahout_replication_password: a-password-of-nobody-2
    pgmahout_pgpool_password: a-password-of-nobody-3
    pgmahout_pcp_password: a-password-of-nobody-4
    pgmahout_watchdog_key: passwordofnobody5
    pgmahout_password_key: passwordofnobody6
  hosts:
    n1: {ansible_host: 192.0.2.1, pgmahout_role: primary}
    n2: {ansible_host: 192.0.2.2}
    n3: {ansible_host: 192.0.2.3}
"""


def places(document, path=()):
    """The path of each object and list in a document, the document's own first."""
    if isinstance(document, (dict, list)):
        yield path
    steps = document.items() if isinstance(document, dict) else enumerate(document)
    for step, value in steps if isinstance(document, (dict, list)) else ():
        if isinstance(value, (dict, list)):
            yield from places(value, (*path, step))


def at(document, path):
    """What stands at that path."""
    for step in path:
        document = document[step]
    return document


def broken(document):
    """Each document that differs in one thing which no schema of ours may let pass, and what it is."""
    for path in places(document):
        here = at(document, path)
        if isinstance(here, list):
            continue
        for name in here:
            lacking, other = copy.deepcopy(document), copy.deepcopy(document)
            if path[-1:] not in [(free,) for free in FREE] and name not in NOT_ALWAYS:
                del at(lacking, path)[name]
                yield f"{path} without {name}", lacking
            if name in FREE:
                continue
            at(other, path)[name] = {"of": "another type"}
            yield f"{path} with an object as {name}", other
        more = copy.deepcopy(document)
        at(more, path)["more"] = 1
        yield f"{path} with one field more", more


def inventory_for(command):
    """What looks at bare machines finds their doors closed, at once and on every machine."""
    if command not in ("preflight", "bootstrap", "verify"):
        return INVENTORY
    return INVENTORY.replace("ansible_host: 192", "ansible_host: 127.0.0.1, ansible_port: 1, "
                             "pgmahout_address: 192")


def validator_of(name):
    file = ROOT / f"docs/schemas/{name}.json"
    resolver = jsonschema.RefResolver(file.as_uri(), SCHEMAS[file], store={each.as_uri(): SCHEMAS[each] for each in SCHEMAS})
    return jsonschema.Draft202012Validator(SCHEMAS[file], resolver=resolver)


def documents_of(name):
    return sorted(ROOT.glob(DOCUMENTS.get(name, f"tests/schemas/{name}/*.json")))


@pytest.mark.parametrize("file", SCHEMAS, ids=lambda file: file.stem)
def test_schema_is_valid_and_has_a_document(file):
    jsonschema.Draft202012Validator.check_schema(SCHEMAS[file])
    assert documents_of(file.stem) or file.stem in PRINTED_ONLY


@pytest.mark.parametrize("name, file", [pytest.param(schema.stem, file, id=f"{file.parent.name}/{file.stem}")
                                        for schema in SCHEMAS for file in documents_of(schema.stem)])
def test_document_passes_and_no_broken_one(name, file):
    validator, document = validator_of(name), json.loads(file.read_text(encoding="utf-8"))
    validator.validate(document)
    assert not [what for what, wrong in broken(document) if validator.is_valid(wrong)]


@pytest.mark.parametrize("name, words, code", COMMANDS, ids=[" ".join(row[1]).replace(str(ROOT), "") for row in COMMANDS])
def test_command_prints_a_document_where_no_node_answers(pgmahout, tmp_path, name, words, code):
    inventory = tmp_path / "hosts.yml"
    inventory.write_text(inventory_for(words[0]), encoding="utf-8")
    form = () if words[0] == "inventory" or "--json" in words else ("--json",)
    done = subprocess.run([pgmahout, *words, "-i", inventory, *form], capture_output=True, text=True, check=False,
                          timeout=60, stdin=subprocess.DEVNULL)
    assert done.returncode == code, done.stderr
    document = json.loads(done.stdout)
    validator_of(name).validate(document)
    assert document.get("exit_code", code) == code
    if words[0] != "render":  # the playbooks get the passwords from it, through a pipe
        assert "password-of-nobody" not in done.stdout and "passwordofnobody" not in done.stdout
    if words[0] in ("history", "status", "diagnose", "switchover", "pause"):
        assert all(node in done.stdout for node in ("n1", "n2", "n3"))
