"""The move uses the lab, and the steps of tests/entrance."""

import sys
from pathlib import Path

import pytest

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("lab", "entrance")]
pytest.register_assert_rewrite("steps", "manifests", "api_server", "pods")
