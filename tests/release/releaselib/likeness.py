"""Whether today's output still contains all of the release's. It may contain more, and use other words."""
from collections.abc import Iterator
from typing import Any

# Prose and measurements: only their type is compared.
WORDS = ("summary", "what", "next", "evidence", "steps", "nothing_to_do", "took_ms", "detail", "why")


def _lacking(before: list[Any], now: Any) -> Iterator[str]:
    """The items that have no match in today's list."""
    if not isinstance(now, list):
        yield f" is no list but {now!r:.80}"
        return
    left = list(now)
    for item in before:
        like = next((each for each in left if not any(differences(item, each))), None)
        if like is None:
            nearest = min((list(differences(item, each)) for each in left), key=len, default=["nothing is left"])
            yield f" has nothing like {item!r:.60}: {'; '.join(nearest):.240}"
        else:
            left.remove(like)


def differences(before: Any, now: Any, place: str = "") -> Iterator[str]:
    """Each value that is missing or different, with its path."""
    if isinstance(before, list):
        yield from (f"{place}{what}" for what in _lacking(before, now))
    elif not isinstance(before, dict):
        if now != before:
            yield f"{place} was {before!r:.80} and is {now!r:.80}"
    elif not isinstance(now, dict):
        yield f"{place} was an object and is {now!r:.80}"
    else:
        for name, value in before.items():
            here = f"{place}.{name}" if place else name
            if name not in now:
                yield f"{here} is gone"
            elif name not in WORDS:
                yield from differences(value, now[name], here)
            elif type(value) is not type(now[name]):
                yield f"{here} was {value!r:.80} and is {now[name]!r:.80}"
