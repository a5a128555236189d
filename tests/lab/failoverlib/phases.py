"""Where a test's time goes."""

import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

seconds: Counter = Counter()


@contextmanager
def phase(name: str) -> Iterator[None]:
    """A phase within another one counts only for itself."""
    begun, before = time.monotonic(), seconds.total()
    try:
        yield
    finally:
        within = seconds.total() - before
        seconds[name] += time.monotonic() - begun - within
