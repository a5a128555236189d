"""Facts: what stands where, for instance that `fence --reason` takes a text and is "by hand" without one.

A fact's name begins with the group that it belongs to, a command or a role, and a blank. What stands there has parts:
  takes, default, ...   must stay as they are
  choices               what one may say, or may be told: more may come, none may go
  types                 of what is told: none may come that a reader does not expect
  least, most           of what one may say: they may go apart
  required              one has to say it: that may go, and must not come
  always                it is always told: that may come, and must not go
"""
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Fact = dict[str, Any]
Facts = dict[str, Fact]


def save(file: Path, facts: Facts) -> None:
    """One fact a line, so that a difference is read at once."""
    lines = (f" {json.dumps(name)}: {json.dumps(fact, ensure_ascii=False)}" for name, fact in sorted(facts.items()))
    file.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")


def load(file: Path) -> Facts:
    """What save() wrote."""
    facts: Facts = json.loads(file.read_text(encoding="utf-8"))
    return facts


def _breaks(part: str, before: Any, now: Any, was_required: bool) -> bool:
    """Whether the new value of that part of a fact breaks its promise; None means absent."""
    if part in ("choices", "types") and now is not None:
        gone = set(before or now) - set(now) if part == "choices" else set(now) - set(before or ())
        return bool(gone) or (part == "choices" and before is None)
    if part in ("least", "most"):
        return now is not None and (before is None or (now > before if part == "least" else now < before))
    if part == "required":
        return bool(now) and not before
    if part == "always":
        return bool(before) and not now
    if part == "default" and was_required:
        return False
    return bool(before != now)


def _told(value: Any) -> str:
    return "nothing" if value is None else json.dumps(value, ensure_ascii=False)


def breaks(before: Facts, now: Facts) -> Iterator[tuple[str, str]]:
    """Each fact of before, with how its promise is broken, or nothing. New ones count only where somebody who knows
    nothing of them has to say something now."""
    for name, fact in before.items():
        if name not in now:
            yield name, "it is gone, or has another name"
            continue
        parts = sorted(fact.keys() | now[name].keys())
        yield name, "; ".join(
            f"{part} was {_told(fact.get(part))} and is {_told(now[name].get(part))}" for part in parts
            if _breaks(part, fact.get(part), now[name].get(part), bool(fact.get("required"))))
    groups = {name.split(" ")[0] for name in before if " " in name}
    for name in now.keys() - before.keys():
        if now[name].get("required") and (" " not in name or name.split(" ")[0] in groups):
            yield name, "it is new, and required"
