"""Roles and playbooks are played on this machine, with stand-ins for programs and servers, to see what they let through
and what they refuse. A table of rows is a test."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent
PGMAHOUT = ROOT / "build/release/tools/pgmahout"
DESCRIPTION = json.loads((ROOT / "tests/release/0.1.0/stored/cluster.json").read_text("utf-8"))
# Says what the variable "probe" of a host holds, in place of the module that asks it.
PROBE = """
from ansible.plugins.action import ActionBase


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        return dict(super().run(tmp, task_vars), **task_vars["probe"])
"""


@dataclass(frozen=True)
class Row:
    """What is played, what it is given, and what it says then."""

    play: str  # a role, with the part's name behind a slash if it is not the main one; or a playbook
    wanted: str  # a "+" before it where it goes on
    given: dict = field(default_factory=dict)  # the role's variables, or those of -e; "here" is the row's directory
    facts: dict = field(default_factory=dict)  # what plays before it have found out of every host ...
    of: dict = field(default_factory=dict)  # ... and of one, by its name
    machine: dict = field(default_factory=dict)  # Ansible's own facts
    programs: dict = field(default_factory=dict)  # shell scripts by name; "python" gets the modules; $here/done gets ...
    done: str = ""  # ... these words
    hosts: tuple[str, ...] = ("p1", "p2", "p4")
    words: tuple[str, ...] = ()  # of ansible-playbook
    never: tuple[str, ...] = ()  # what it does not say, whatever happens
    become: bool = False  # tasks become other users of this machine

    def wrong(self, code: int, here: Path) -> str:
        """What is wrong, or nothing."""
        said = " ".join((here / "says").read_text("utf-8").partition("\nPLAY RECAP")[0].split())
        if (code == 0) != self.wanted.startswith("+"):
            return f"it {'refused' if code else 'went on'}: {said[-900:]}"
        if self.wanted.lstrip("+") not in said:
            return f"it did not say that: {said[-900:]}"
        if told := [word for word in self.never if word in said]:
            return f"it said {told}: {said[-900:]}"
        done = " ".join((here / "done").read_text("utf-8").split()) if (here / "done").exists() else ""
        return "" if done == self.done else f'it did "{done}", not "{self.done}"'


def _inventory(row: Row, here: Path) -> dict:
    return {"postgres": {"hosts": {name: row.of.get(name, {}) for name in row.hosts}, "vars": dict(
        row.facts, here=str(here), ansible_connection="local",
        cluster_facts_binary=row.facts.get("cluster_facts_binary", str(PGMAHOUT)),
        **({} if row.become else {"ansible_become": False}),
        ansible_python_interpreter=str(here / "python") if "python" in row.programs
        else "/usr/bin/python3" if row.become else sys.executable)}}


def _playbook(row: Row, here: Path) -> list[dict]:
    role, _, part = row.play.partition("/")
    machine = [{"ansible.builtin.set_fact": dict(row.machine, cacheable=True)}] if row.machine else []
    return [{
        "hosts": "postgres", "gather_facts": False, "any_errors_fatal": True,
        "environment": {"PATH": f"{here}:/usr/sbin:/usr/bin:/sbin:/bin"},
        "tasks": machine + [{"ansible.builtin.import_role": {"name": role, "tasks_from": part or "main"},
                             "vars": row.given}]}]


def _prepared(row: Row, here: Path) -> dict:
    """The run of a row, whose files are written."""
    here.mkdir()
    for name, text in row.programs.items():
        (here / name).write_text(f"#!/bin/sh\nhere={here}\n{text}\n", encoding="utf-8")
        (here / name).chmod(0o755)
    (here / "hosts.json").write_text(json.dumps(_inventory(row, here)), encoding="utf-8")
    words = ["-i", str(here / "hosts.json"), *row.words]
    if row.play.endswith(".yml"):
        words += [row.play, "-e", json.dumps(row.given)]
    else:
        (here / "play.yml").write_text(json.dumps(_playbook(row, here)), encoding="utf-8")
        words.append(str(here / "play.yml"))
    return {"words": words, "says": str(here / "says")}


def _codes(runs: list[dict], stage: Path) -> list[int]:
    (stage / "pgmahout_probe.py").write_text(PROBE, encoding="utf-8")
    (stage / "runs.json").write_text(json.dumps(runs), encoding="utf-8")
    ansible = Path(shutil.which("ansible-playbook") or "ansible-playbook").read_text("utf-8")
    done = subprocess.run(
        [ansible.splitlines()[0].lstrip("#! "), Path(__file__).with_name("plays.py"), stage / "runs.json"],
        env=dict(os.environ, ANSIBLE_ACTION_PLUGINS=str(stage), ANSIBLE_NOCOLOR="1", ANSIBLE_PIPELINING="1"), cwd=ROOT,
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, timeout=1200, check=True)
    return json.loads(done.stdout)


def outcomes(rows: list[Row]) -> list[str]:
    """What is wrong with each, or nothing. Ansible is loaded only once for all of them."""
    with tempfile.TemporaryDirectory() as directory:
        stage = Path(directory)
        stage.chmod(0o755)  # for the users that tasks become
        rooms = [stage / str(number) for number in range(len(rows))]
        codes = _codes([_prepared(row, room) for row, room in zip(rows, rooms)], stage)
        return [row.wrong(code, room) for row, code, room in zip(rows, codes, rooms)]


def expect_played(row: Row) -> None:
    assert outcomes([row]) == [""]
