"""What `pgmahout` lets people type, read from its --help; its exit codes and settings."""
import re
import subprocess
from pathlib import Path

from .facts import Fact, Facts

# "--deadline INT:INT in [1 - 600]=15", "scenario TEXT:{crash,power}", "nodes TEXT ... REQUIRED"
ENTRY = re.compile(r"^ {2,6}(?P<names>-\S+|[a-z]\w*)(?P<rest>( \S+)*)( {2,}|$)")
# CLI11 2.1 prints "TEXT=by hand", and 2.4 "TEXT [by hand] ".
NEWER_DEFAULT = re.compile(r"^( +-\S+(?: \S+)+?)(?<! in) \[([^]]*)\] ")
RANGE = re.compile(r" in \[(?P<least>[\d.]+) - (?P<most>[\d.]+)\]")
ROW = re.compile(r"^\| `?(?P<name>\w+)`? \| (?P<type>.*?) \| (?P<default>.*?) \| ")


def said(*argv: str | Path) -> str:
    """What a program prints that has to succeed."""
    return subprocess.run(argv, capture_output=True, text=True, check=True, timeout=60).stdout


def _number(text: str) -> float | int:
    return float(text) if "." in text else int(text)


def _value(text: str) -> Fact:
    """What an option takes, by the words behind its name."""
    fact: Fact = {}
    text = text.partition(" Excludes: ")[0]  # that list grows with new options
    for word, part in ((" REQUIRED", "required"), (" ...", "many")):
        if word in text:
            fact[part] = True
            text = text.replace(word, "")
    text, _, needs = text.partition(" Needs: ")
    if needs:
        fact["needs"] = re.split(" (?!-)", needs)[0]  # a single blank may part it from the description
    if limits := RANGE.search(text):
        fact.update({name: _number(number) for name, number in limits.groupdict().items()})
        text = text.replace(limits[0], "")
    text, _, default = text.partition("=")
    if default:
        fact["default"] = default
    kind, _, choices = text.strip().partition(":{")
    if choices:
        fact["choices"] = choices.rstrip("}").split(",")
    return {"takes": kind.partition(":")[0] or "nothing", **fact}


def _options(command: str, text: str) -> Facts:
    facts: Facts = {}
    for line in text.splitlines():
        entry = ENTRY.match(NEWER_DEFAULT.sub(r"\1=\2 ", line).rstrip())
        if not entry or entry["names"] == "-h,--help":
            continue
        for name in entry["names"].split(","):
            facts[f"{command} {name.partition('{')[0]}"] = _value(entry["rest"])
    return facts


def commands(pgmahout: Path) -> Facts:
    """Each command with its options, under each of their names."""
    text = said(pgmahout, "--help")
    facts = _options("pgmahout", text.partition("\nSubcommands:")[0])
    for name in re.findall(r"^  ([a-z][\w-]*)  ", text.partition("\nSubcommands:")[2], re.M):
        facts[name] = {}
        facts |= _options(name, said(pgmahout, name, "--help").partition("\n\nexample")[0])
    return facts


def exit_codes(pgmahout: Path) -> Facts:
    """Each number and its name."""
    return {number: {"name": name} for number, name in
            re.findall(r"^\| (\d+) \| (\S+) \|", said(pgmahout, "exit-codes"), re.M)}


def diagnoses(pgmahout: Path) -> Facts:
    """The names by which scripts know what `diagnose` has found."""
    return {name: {"severity": severity} for name, severity in
            re.findall(r"^\| `(\S+)` \| (\w+) \|", said(pgmahout, "checks").split("\n## ")[2], re.M)}


def _setting(kind: str, default: str) -> Fact:
    fact: Fact = {}
    if limits := re.search(r", (?P<least>[\d.]+) to (?P<most>[\d.]+)$", kind):
        fact.update({name: _number(number) for name, number in limits.groupdict().items()})
        kind = kind.removesuffix(limits[0])
    if kind.startswith("one of "):
        fact["choices"] = kind.removeprefix("one of ").split(", ")
        kind = "one of"
    if default == "(required)":
        fact["required"] = True
    elif re.fullmatch(r"`[^`]*`|\S+", default):  # what others tell in words is held by the stored inventories
        fact["default"] = default.strip("`")
    return {"takes": kind, **fact}


def settings(pgmahout: Path) -> Facts:
    """Each variable of an inventory, and what the profiles promise in seconds."""
    page, _, profiles = said(pgmahout, "settings", "--markdown").partition("\n## Timers")
    rows = (ROW.match(line) for line in page.splitlines())
    facts = {row["name"]: _setting(row["type"], row["default"]) for row in rows if row and row["name"] != "setting"}
    for name, pause, detection in re.findall(r"^\| ([a-z]+) \| ([\d.]+) \| ([\d.]+) \|", profiles, re.M):
        facts[f"profile {name}"] = {"tolerates": pause, "notices_within": detection}
    return facts
