"""Each test here gets a healthy cluster, and a way to play a scenario under the ledger."""

import pytest
from steps import played, refreshed


@pytest.fixture
def cluster(cluster):
    return refreshed(cluster)


@pytest.fixture
def play(cluster, tmp_path):
    def run(scenario):
        figures = played(cluster, scenario, tmp_path)
        cluster.hurt = False
        return figures
    return run
