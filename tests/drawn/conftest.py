"""The tests here play on what `init` writes, with three servers or with a witness."""

import pytest
from failoverlib import kinds, lab
from third_host import WITH_A_WITNESS


def pytest_addoption(parser):
    parser.addoption("--seeds", default="1-8", metavar="FIRST-LAST", help="the faults to draw")
    parser.addoption("--witness", action="store_true", help="the third host is a witness")


def pytest_collectstart(collector):
    if isinstance(collector, pytest.Module):
        collector.add_marker(pytest.mark.cluster(WITH_A_WITNESS if collector.config.getoption("--witness") else kinds.INITIAL))


@pytest.fixture
def cluster(cluster):
    """Healthy, and without the damage of an earlier test. The ladders and the brake remember nothing of it."""
    # Nothing here measures fractions of a second, and the usual load takes more than one processor.
    cluster.ledger_options = ("--encrypted", "--interval", "0.1", "--reconnect", "0.3")
    cluster.probe_options = ("--period", "0.1")
    if cluster.hurt:
        lab.put_back(cluster)
    else:
        cluster.forget_changes()
        cluster.everywhere(lambda host: cluster.on(host, "systemctl", "restart", "pgmahout-heal"))
    cluster.hurt = True
    return cluster
