"""The real probe and the role's real question, with a stand-in for the list of clients."""
import json
import os
import subprocess
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
ROLE = ROOT / "roles/cluster_state"
RULES = [{"type": "host", "database": "all", "user": "app", "address": "10.9.0.0/16", "method": "scram-sha-256"},
         {"type": "host", "database": "all", "user": "staff", "address": "10.8.0.0/16", "method": "ldap", "options": "ldapserver=x"}]
SESSION = 'session {"user": "app", "database": "app", "address": "10.9.0.7", "tls": true}'


def played(pgmahout, folder, kept_rules):
    def described(rules, *words):
        return json.loads(subprocess.run([pgmahout, *words, "-i", ROOT / "inventories/lab", "-e", json.dumps({"pgmahout_postgresql_hba": rules})],
                                         capture_output=True, check=True).stdout)

    running, wanted = described(RULES, "inventory"), described(kept_rules, "render", "--json")
    running["postgresql"]["hba_rules"][1]["options"] += " ldapbindpasswd=Geheim1"
    (folder / "cluster.json").write_text(json.dumps(running))
    nowhere = dict.fromkeys(("bin_directory", "data_directory", "socket_directory"), str(folder / "none"))
    (folder / "play.yml").write_text(json.dumps([{
        "hosts": "localhost", "gather_facts": False,
        "vars": {"cluster_state_primary": "localhost", "cluster_state_cluster": wanted["cluster"], "cluster_state_users": wanted["users"]},
        "tasks": [{"pgmahout_probe": {"description": str(folder / "cluster.json"), "port": 1, **nowhere}, "register": "cluster_state_probe"},
                  {"set_fact": {"cluster_state_clients": {"stdout": SESSION}, "cluster_facts_binary": str(pgmahout)}},
                  yaml.safe_load((ROLE / "tasks/clients.yml").read_text())[-1]]}]))
    (folder / "hosts").write_text("[postgres]\nlocalhost\n")
    places = {"ANSIBLE_LIBRARY": ROLE / "library", "ANSIBLE_ACTION_PLUGINS": ROLE / "action_plugins", "ANSIBLE_MODULE_UTILS": ROLE / "module_utils"}
    return subprocess.run(["ansible-playbook", "-v", "-i", folder / "hosts", "-c", "local", folder / "play.yml"], env=os.environ | places,
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


def test_a_run_spares_a_client_that_only_the_users_rule_admits(pgmahout, tmp_path):
    done = played(pgmahout, tmp_path, [])
    said = " ".join(done.stdout.split())
    assert done.returncode != 0 and "app in app from 10.9.0.7" in said and "10.9.0.0/16" in said.partition("to keep them")[2], said[-900:]
    assert "Geheim1" not in said and "(as before)" in said


def test_a_run_that_keeps_the_rule_goes_on(pgmahout, tmp_path):
    done = played(pgmahout, tmp_path, RULES)
    assert done.returncode == 0, done.stdout[-900:]
