"""The probe's result is printed with -v, and an older description holds the user's keys in clear."""
import json
import runpy
import subprocess
import sys
import tempfile
from unittest import mock

from cluster_state import PORTS, PRIMARY
from stage import DESCRIPTION, PGMAHOUT, ROOT

KEY = "a-key-of-the-user"
RULE = {"type": "host", "database": "all", "user": "all", "address": "::/0", "method": "ldap",
        "options": f"ldapbindpasswd={KEY}"}


def probed(description: dict) -> dict:
    """What the real probe makes of that file."""
    with mock.patch.dict(sys.modules, {f"ansible.module_utils.{name}": mock.Mock()
                                       for name in ("basic", "pgmahout_obstacles")}):
        probe = runpy.run_path(str(ROOT / "roles/cluster_state/library/pgmahout_probe.py"))
    with tempfile.NamedTemporaryFile("w") as file:
        json.dump(description, file)
        file.flush()
        return probe["deployed"](file.name)


def test_probe_returns_the_old_ports_and_no_key():
    private = {"settings": {"archive_command": f"push --key {KEY}"}, "hba_rules": [RULE]}
    seen = probed(dict(DESCRIPTION, postgresql=dict(DESCRIPTION["postgresql"], **private),
                       pgpool=dict(DESCRIPTION["pgpool"], watchdog_port=9001, **private)))
    assert KEY not in json.dumps(seen)
    given = {"cluster": dict(DESCRIPTION, patroni=PORTS), "ids": {"p1": 0}, "initial_primary": "p1", "leaving": "",
             "converting": True, "nodes": [{"name": "p1", "value": dict(PRIMARY, deployed=seen)}]}
    done = subprocess.run([PGMAHOUT, "answer-role", "state"], input=json.dumps(given), capture_output=True, text=True,
                          check=True)
    assert 9001 in json.loads(done.stdout)["ports"]["tcp"]
