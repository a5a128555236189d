"""What is done to a node that gets newer packages, in which order, and what ends an update."""
import json

from refusals import CALLS, LAYOUT, MODULES, ONE, SERVER
from stage import Row

NEWER = {"name": "postgresql-15", "installed": "15.1", "candidate": "15.2"}
# Each command and each installation leaves its name.
COMMANDS = """echo "$1" >>$here/done; echo '{"nothing_to_do": null, "error": null}'"""
INSTALLS = MODULES.format(manager="apt", packages="{}", installs='{"changed": true}').replace(
    "modules.apt*)", 'modules.apt*) echo install >>$here/done;')
REFUSED = json.dumps({
    "error": {"what": "restart refused", "next": "see above"}, "nothing_to_do": None,
    "preconditions": [{"what": "every node answers", "holds": False, "evidence": "p2 did not", "next": "start it"}]})


def node(wanted: str, done: str, recovery: str, restarts: tuple[str, ...], packages: tuple[dict, ...] = (NEWER,),
         commands: str = COMMANDS, words: tuple[str, ...] = (), error: str = "") -> Row:
    """A node whose server says whether it is in recovery, or psql's error; in place of its Python, which asks."""
    answer = json.dumps({"rc": 2 if error else 0, "stdout": recovery, "stderr": error})
    return Row("update", wanted, {
        "update_node": {"node": "p1", "interrupted": False, "packages": list(packages), "restarts": list(restarts)},
        "update_cluster": {"postgresql": SERVER}, "update_layout": dict(LAYOUT, pgpool_conf="/pool"),
        "update_command": CALLS}, hosts=ONE,
        machine={"os_family": "Debian"}, done=done, words=words,
        programs={"pgmahout": commands, "python": INSTALLS.replace(
            "in\n", f"""in\n  *pg_is_in_recovery*) echo '{answer}' ;;\n""", 1)})


ANSWER = json.dumps({"error": None, "nothing_to_do": None, "update": {"gives_place": None, "nodes": [
    {"node": "p2", "interrupted": False, "packages": [NEWER], "restarts": ["pgpool"]}]}})

UPDATES = (
    Row("update/look", "+", {"update_command": CALLS}, hosts=ONE, done="update",
        programs={"pgmahout": f"echo \"$1\" >>$here/done; echo '{ANSWER}'"}),
    node("+", "install restart", "t", ("postgresql",)),
    node("+", "switchover install restart", "f", ("postgresql",)),
    node("+", "install restart", "", ("postgresql",), error="connection failed: No such file or directory"),
    node("does not say whether it is the primary (too many clients)", "", "", ("postgresql",), error="too many clients"),
    node("+", "install", "f", ("pgpool",)),
    node("+", "install", "f", ("etcd",)),
    node("+", "restart", "t", ("postgresql",), ()),
    node("+Would install postgresql-15=15.2, and restart postgresql.", "", "f", ("postgresql",), words=("--check",)),
    node("restart refused. Failed check: every node answers (p2 did not; start it). see above", "", "f",
         ("postgresql",), commands=f"echo '{REFUSED}'; exit 4"),
    Row("playbooks/rolling_update.yml", "do not pass node or nodes", {"node": "p2"}, hosts=ONE),
)
