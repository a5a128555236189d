"""Breaks one thing at a time, and holds that `pgmahout verify` sees it.

After each break exactly the checks that are named may fail. Then the thing is repaired, and every check must be ok again.
"""

import pytest
from failoverlib import kinds
from failoverlib.operations import PGMAHOUT
from verifylib.breaks import all_breaks
from verifylib.cluster import Cluster

# With the fast profile some breaks would cause a failover.
pytestmark = pytest.mark.cluster(kinds.Kind(lambda: kinds.reference("pgmahout_failover_profile: balanced\n"), kinds.deploy, "balanced"))


@pytest.fixture(scope="module")
def verified(cluster):
    made = Cluster(cluster.inventory, cluster.name, PGMAHOUT)
    made.wait_healthy(120)
    return made


@pytest.mark.parametrize("broken", all_breaks(), ids=lambda broken: broken.name)
def test_verify_sees(verified, broken):
    problem = broken.play(verified)
    verified.wait_healthy(broken.patience)
    assert not problem
