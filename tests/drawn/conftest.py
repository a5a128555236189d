import pytest
from steps import refreshed


def pytest_addoption(parser):
    parser.addoption("--faults", default="", metavar="SEEDS", help="the faults to draw, as in 1-10,17")
    parser.addoption("--operations", default="", metavar="SEEDS", help="the operations to draw")


@pytest.fixture
def cluster(cluster):
    return refreshed(cluster)
