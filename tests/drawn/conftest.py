"""The tests here play on what `init` writes, with three servers or with a witness."""

import pytest
from failoverlib import kinds
from steps import refreshed
from third_host import WITH_A_WITNESS


def pytest_addoption(parser):
    parser.addoption("--seeds", default="1-8", metavar="FIRST-LAST", help="the faults to draw")
    parser.addoption("--witness", action="store_true", help="the third host is a witness")


def pytest_collectstart(collector):
    if isinstance(collector, pytest.Module):
        collector.add_marker(pytest.mark.cluster(WITH_A_WITNESS if collector.config.getoption("--witness") else kinds.INITIAL))


@pytest.fixture
def cluster(cluster):
    return refreshed(cluster)
