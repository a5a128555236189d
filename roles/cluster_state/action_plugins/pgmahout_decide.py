"""Lets the pgmahout command decide a question of a role, on the controller.

Arguments: `question`; `given`, a mapping of facts; `of_nodes`, the name of a variable to send for every node; and
`optional`, if a node may lack that variable. The answer is the task's result, and a refusal fails the task. This is an
action because the facts may hold secrets, and a module's arguments are logged.
"""
from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.plugins.filter.core import to_json

SECONDS = 60
REFUSED = 4


def installed_command(role_path: str) -> str:
    """The first command in the search order of the role cluster_facts."""
    built = Path(role_path).parents[1] / "build/release/tools/pgmahout"
    return next((str(path) for path in (built, Path("/usr/local/bin/pgmahout")) if path.is_file()), "/usr/bin/pgmahout")


def complaint(done: subprocess.CompletedProcess[str]) -> str:
    """The command's error on one line."""
    error, _, hint = done.stderr.strip().replace("pgmahout: ", "", 1).partition("\n  hint: ")
    text = " ".join((f"{error.rstrip('.')}. Hint: {hint}" if hint else error).split())
    if done.returncode == REFUSED:
        return f"Nothing was changed: {text}"
    return f"{done.args[0]} exited with {done.returncode}. It must have the same version as the roles. {text}"


class ActionModule(ActionBase):
    """Changes nothing, so it also runs in check mode."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = dict(super().run(tmp, task_vars), changed=False)
        variables = task_vars or {}
        arguments = self._task.args
        given = dict(arguments.get("given", {}))
        if name := arguments.get("of_nodes"):
            hosts, nodes = variables["hostvars"], variables["groups"]["postgres"]
            unknown = [node for node in nodes if name not in hosts[node]]
            # A node that was left out may be the one with the data.
            if unknown and not arguments.get("optional"):
                return dict(result, failed=True, msg=f"Nothing was changed: {', '.join(unknown)} did not take part. "
                                                     "Hint: run the play for the whole group postgres.")
            given["nodes"] = [{"name": node, "value": hosts[node][name]} for node in nodes if node not in unknown]
        named = self._templar.template(variables.get("cluster_facts_binary") or variables.get("pgmahout_command") or "")
        argv = [str(named) or installed_command(variables["role_path"]), "answer-role", arguments["question"]]
        try:
            done = subprocess.run(argv, input=to_json(given), capture_output=True, encoding="utf-8", errors="replace",
                                  timeout=SECONDS, check=False)
        except (OSError, subprocess.TimeoutExpired) as error:
            return dict(result, failed=True, msg=f"Cannot run pgmahout on the controller: {error}")
        if done.returncode != 0:
            return dict(result, failed=True, msg=complaint(done))
        return dict(result, **json.loads(done.stdout))
