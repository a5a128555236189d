"""The life of one cluster takes its steps from the tests of each capability."""

import sys
from pathlib import Path

import pytest

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("lab", "entrance", "logical")]
pytest.register_assert_rewrite("steps", "upgrades", "aged", "accounts")
