"""Resolves a host's pgmahout and SSH settings, and no other variables, for the pgmahout command.

This is a custom action because Ansible's own actions quote an unresolvable line in their error, even with no_log, and
the line may hold a password. The result is Base64 because Ansible templates text again when it is stored in a variable,
and a password may contain braces.
"""
from __future__ import annotations

import base64
import json
import re
from typing import Any

from ansible import context
from ansible.plugins.action import ActionBase
from ansible.plugins.filter.core import to_json

OURS = re.compile(r"pgmahout_|ansible_(ssh_)?(host|port|user|pass|password|private_key_file)$|"
                  r"ansible_ssh_(common_|extra_)?args$")
# Internal variables that our playbooks pass to each other; not user settings.
BETWEEN_PLAYBOOKS = ("pgmahout_converting", "pgmahout_described", "pgmahout_leaving", "pgmahout_pgpool_anew",
                     "pgmahout_pgpool_runs", "pgmahout_prove_in_check_mode", "pgmahout_servers_changed")


# Connection settings from -u, --private-key or ansible.cfg, used where the inventory has none.
OF_THE_PLAY = {"user": "remote_user", "port": "port", "private_key_file": "private_key_file"}


def is_omitted(value: Any) -> bool:
    """Whether the value is a resolved `omit`: an exception since Ansible 2.19, placeholder text before."""
    return type(value).__name__ == "AnsibleValueOmittedError" or str(value).startswith("__omit_place_holder__")


class ActionModule(ActionBase):
    """Returns `settings` for the command. It is empty if a variable cannot be resolved; `unresolved` names those."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        variables = task_vars or {}
        settings: dict[str, Any] = {}
        unresolved: list[str] = []
        for name in variables:
            if not OURS.match(name) or name in BETWEEN_PLAYBOOKS:
                continue
            try:
                value = self._templar.template(variables[name])
                if not is_omitted(value):
                    settings[name] = json.loads(to_json(value))
            except Exception as error:  # whatever a lookup or a filter raises
                if not is_omitted(error):
                    unresolved.append(name)
        for name, of_the_play in OF_THE_PLAY.items():
            value = getattr(self._play_context, of_the_play, None)
            if value and f"ansible_{name}" not in variables and f"ansible_ssh_{name}" not in variables:
                settings[f"ansible_{name}"] = value
        for name in ("ssh_common_args", "ssh_extra_args"):
            if context.CLIARGS.get(name) and f"ansible_{name}" not in variables:
                settings[f"ansible_{name}"] = context.CLIARGS[name]
        said = {"host": variables["inventory_hostname"], "nodes": list(variables["groups"]["postgres"]),
                "groups": list(variables["group_names"]), "settings": settings}
        encoded = base64.b64encode(json.dumps(said).encode()).decode()
        return dict(result, changed=False, settings="" if unresolved else encoded, unresolved=sorted(unresolved))
