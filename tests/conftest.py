"""What all pytest tests share."""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

sys.dont_write_bytecode = True
# Python's readline may set it behind os.environ, and pgmahout would then wrap its sentences.
os.environ["COLUMNS"] = ""
del os.environ["COLUMNS"]
ROOT = Path(__file__).resolve().parents[1]
pytest.register_assert_rewrite("steps", "upgrades", "third_host")
pytest_plugins = ["harness"]


def pytest_addoption(parser):
    parser.addoption("--build", default=ROOT / "build/release", type=Path, help="the build whose programs are tested")


def pytest_runtest_setup(item):
    if item.get_closest_marker("apart") and not os.environ.get("PGMAHOUT_TESTS_APART"):
        pytest.skip("tests/apart must start pytest for this file")


@pytest.fixture(scope="session")
def build(pytestconfig):
    return pytestconfig.getoption("build").resolve()


@pytest.fixture(scope="session")
def pgmahout(build):
    return build / "tools/pgmahout"


@pytest.fixture
def here():
    """An empty directory. Unlike tmp_path it can be opened to other users, and is short enough for sockets."""
    with tempfile.TemporaryDirectory() as directory:
        yield Path(directory).resolve()


@pytest.fixture(scope="session")
def memory():
    """An empty file system for the machines of tests that run apart."""
    with tempfile.TemporaryDirectory(prefix="pgmahout-apart-") as directory:
        subprocess.run(["mount", "-t", "tmpfs", "tmpfs", directory], check=True)
        yield Path(directory)
        subprocess.run(["umount", "--lazy", directory], check=True)


@pytest.fixture(scope="module")
def selected(request):
    """Gives the values of a parameter in this file's selected tests, for a fixture that prepares them all at once."""
    def values_of(name):
        calls = (item.callspec for item in request.session.items if item.module is request.module and hasattr(item, "callspec"))
        return [call.params[name] for call in calls if name in call.params]
    return values_of
