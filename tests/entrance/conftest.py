"""The tests here share one lab a file. PGMAHOUT_LAB_KEEP=1 leaves it, and PGMAHOUT_LAB_REUSE=1 takes it as it is."""
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
pytest.register_assert_rewrite("steps")
