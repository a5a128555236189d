"""The tests here use the lab's libraries, and get a lab of bare hosts."""
import json
import os
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
pytest.register_assert_rewrite("story")

from failoverlib.cluster import LAB, Cluster, run  # noqa: E402
from lablib.images import CACHE_ROOT  # noqa: E402


@pytest.fixture
def scratch():
    """Beside the caches, so that files can be linked from there."""
    folder = CACHE_ROOT / "platform"
    run("rm", "-rf", "--one-file-system", folder)
    folder.mkdir(parents=True)
    yield folder
    if not os.environ.get("PGMAHOUT_LAB_KEEP"):
        run("rm", "-rf", "--one-file-system", folder)


@pytest.fixture
def cluster(scratch):
    hosts = Cluster("platform", scratch / "hosts.yml")
    hosts.inventory.write_text(json.dumps({"postgres": {
        "vars": {"pgmahout_network": "10.0.0.0/24", "pgmahout_vip": hosts.vip},
        "hosts": {node.name: {"ansible_host": node.address} for node in hosts.nodes}}}), "utf-8")
    run(LAB, "down", "--name", hosts.name)
    try:
        hosts.lab("up", "-i", hosts.inventory, seconds=1200)
        yield hosts
    finally:
        if not os.environ.get("PGMAHOUT_LAB_KEEP"):
            run(LAB, "down", "--name", hosts.name)
