"""The tests here use the lab's libraries."""
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
pytest.register_assert_rewrite("machines")


@pytest.fixture(scope="module")
def cluster():
    import machines
    machines.start_libvirt()
    machines.bring_up()
