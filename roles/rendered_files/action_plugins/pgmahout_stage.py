"""Copies the files of one stage that differ from what the probe has seen, with a single call of pgmahout_place.

Arguments: the role's variables `stage`, `manifest`, `known`, `read` and `secure_logging`; and `kept`, the directory for
replaced files. The result's `news` lists each file that its service has to read. This is an action because Ansible
would evaluate the whole manifest again for every expression, and start a module for every file.
"""
from __future__ import annotations

import base64
import hashlib
import time
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase

File = dict[str, Any]


def content_of(file: File) -> bytes:
    return str(file["content"]).encode("utf-8", "surrogateescape")


class Stage:
    def __init__(self, arguments: dict[str, Any]) -> None:
        self.files = [file for file in arguments["manifest"] if file["stage"] == arguments["stage"]]
        self.known, self.read, self.kept = arguments["known"], arguments["read"], arguments["kept"]
        self.hides_secrets = boolean(arguments["secure_logging"])

    def differs(self, file: File) -> bool:
        now = self.known.get(file["destination"], {})
        return (now.get("checksum"), now.get("owner"), now.get("group"), int(now.get("mode") or "0", 8)) != (
            hashlib.sha1(content_of(file)).hexdigest(), file["owner"], file["group"], int(file["mode"], 8))

    def written(self, file: File) -> float:
        return float(self.known.get(file["destination"], {}).get("written", 0))

    def is_unread(self, file: File) -> bool:
        """A run may have stopped between copy and reload. A date in the future would cause a reload in every run."""
        topic = file["on_change"]
        return topic in self.read and float(self.read[topic]) < self.written(file) <= time.time()

    def is_worth_saving(self, file: File) -> bool:
        """Only a file that its service has read. Old passwords and keys would not match those of the other nodes."""
        topic = file["on_change"]
        return file["destination"].endswith((".conf", ".cfg")) and topic in self.read \
            and self.written(file) <= float(self.read[topic])

    def order(self, file: File) -> File:
        """What pgmahout_place needs of a file."""
        return {"path": file["destination"], "content": base64.b64encode(content_of(file)).decode(),
                "owner": file["owner"], "group": file["group"], "mode": file["mode"],
                "validate": file.get("validate") or None, "hidden": file.get("hidden", ""),
                "keep": self.kept if self.is_worth_saving(file) else None,
                "secret": self.hides_secrets and file["secret"]}

    def news(self, copied: list[str]) -> list[File]:
        found = []
        for file in self.files:
            if file["destination"] in copied:
                why = "differs from the inventory"
            elif self.is_unread(file) and not self.differs(file):
                why = "is newer than the last " + file["on_change"].replace("_", " of ")
            else:
                continue
            found.append({"path": file["destination"], "topic": file["on_change"], "why": why})
        return found


class ActionModule(ActionBase):
    """An up-to-date stage needs no round trip."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = dict(super().run(tmp, task_vars), changed=False)
        stage = Stage(self._task.args)
        if differing := [stage.order(file) for file in stage.files if stage.differs(file)]:
            result.update(self._execute_module("pgmahout_place", {"files": differing}, task_vars=task_vars))
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return dict(result, news=stage.news(result.get("paths", [])))
