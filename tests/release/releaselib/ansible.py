"""What people give Ansible: playbooks with their tags and variables."""
import re
from pathlib import Path
from typing import Any

import yaml

from .facts import Facts

# "node | default('')", "node | mandatory('say which')", "to is defined", and "-e nodes=all" in the words above a play
READ = re.compile(r"(?<![\w.'\"])([a-z]\w*) (?:\| (?:default\(([^()]*)\)|mandatory\()|is (?:not )?defined)")
NAMED = re.compile(r"-e (\w+)=")


def _tags(play: dict[str, Any]) -> list[str]:
    tags = play.get("tags", [])
    return [tags] if isinstance(tags, str) else tags


def _playbook(file: Path, own: tuple[str, ...]) -> Facts:
    """The tags and variables of a playbook and of those that it imports, without the roles' own variables."""
    text = file.read_text(encoding="utf-8")
    facts: Facts = {name: {} for name in NAMED.findall(text)}
    for name, default in READ.findall(text):
        if not name.startswith(own):
            facts[name] = {"default": default} if default else facts.get(name, {})
    for play in yaml.safe_load(text):
        facts |= {f"--tags {tag}": {} for tag in _tags(play)}
        facts |= {prompt["name"]: {} for prompt in play.get("vars_prompt", ())}
        if imported := play.get("ansible.builtin.import_playbook"):
            facts = _playbook(file.parent / imported, own) | facts
    return facts


def playbooks(checkout: Path) -> Facts:
    """Each playbook, as one calls it."""
    own = tuple(f"{role.name}_" for role in (checkout / "roles").iterdir())
    facts: Facts = {}
    for file in (checkout / "site.yml", *sorted((checkout / "playbooks").glob("*.yml"))):
        name = str(file.relative_to(checkout))
        facts[name] = {}
        facts |= {f"{name} {what}": fact for what, fact in _playbook(file, own).items()}
    return facts
