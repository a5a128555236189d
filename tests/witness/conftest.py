"""The tests here share one lab a file, as those of tests/entrance do, whose steps they use."""

import sys
from pathlib import Path

import pytest

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("lab", "entrance")]
pytest.register_assert_rewrite("steps", "third_host")
