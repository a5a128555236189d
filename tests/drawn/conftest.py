"""The tests here share one lab a file, as those of tests/entrance do, whose steps they use."""

import sys
from pathlib import Path

import pytest

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("lab", "entrance", "witness")]
pytest.register_assert_rewrite("steps")

from failoverlib import lab  # noqa: E402
from failoverlib.cluster import Cluster  # noqa: E402
from failoverlib.initial import InitialCluster  # noqa: E402
from lablib.systems import SYSTEM  # noqa: E402
from steps import REUSES, standing  # noqa: E402


def pytest_addoption(parser):
    parser.addoption("--seeds", default="1-8", metavar="FIRST-LAST", help="the faults to draw")
    parser.addoption("--part", metavar="K/N", help="in place of --seeds: the Kth ten")
    parser.addoption("--witness", action="store_true", help="the third host is a witness")


@pytest.fixture(scope="session")
def built(request):
    """What init writes, and a snapshot of it."""
    has_witness = request.config.getoption("--witness")
    made = InitialCluster("drawn", ("--vip", Cluster.vip, *(("--witness", "postgres3") if has_witness else ())), reuse=REUSES)
    made.witness = "postgres3" if has_witness else ""
    # Nothing here measures fractions of a second, and the usual load takes more than one processor.
    made.ledger_options += ("--interval", "0.1", "--reconnect", "0.3")
    made.probe_options = ("--period", "0.1")
    made.configure(f"pgmahout_repository: none\npgmahout_postgresql_version: {SYSTEM.postgresql}\n")
    with standing(made):
        if REUSES:
            made.hurt = True
        else:
            lab.take(made)
        yield made


@pytest.fixture
def cluster(built):
    """Healthy, and without the damage of an earlier test. The ladders and the brake remember nothing of it."""
    if built.hurt:
        lab.put_back(built)
    else:
        built.forget_changes()
        built.everywhere(lambda host: built.on(host, "systemctl", "restart", "pgmahout-heal"))
    built.hurt = True
    return built
