"""The tests of a file share one node. Each leaves its roles as it found them."""
import sys
import tempfile
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parent))
from node import DATABASES, ROLES, Node


def pytest_addoption(parser):
    parser.addoption("--rule-seeds", default="1-8", help="of the drawn rules, as FIRST-LAST")


@pytest.fixture(scope="session")
def standing(build):
    with tempfile.TemporaryDirectory() as directory:
        made = Node(build, Path(directory))
        yield made
        made.end()


@pytest.fixture
def node(standing):
    yield standing
    standing.sql("".join(f"""ALTER ROLE "{name}" NOSUPERUSER NOREPLICATION LOGIN CONNECTION LIMIT -1 VALID UNTIL 'infinity';
                             ALTER ROLE "{name}" {" ".join(its)}; REVOKE staff FROM "{name}";""" for name, its in ROLES.items())
                 + "".join(f"GRANT CONNECT ON DATABASE {name} TO PUBLIC; ALTER DATABASE {name} CONNECTION LIMIT -1;"
                           for name in DATABASES))
