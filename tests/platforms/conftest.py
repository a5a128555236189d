"""The tests here get bare hosts, and room for a controller."""
import pytest
from failoverlib.cluster import run
from lablib.images import CACHE_ROOT

pytest.register_assert_rewrite("story")


@pytest.fixture(scope="module")
def scratch(pytestconfig):
    """Beside the caches, so that files can be linked from there."""
    folder = CACHE_ROOT / "platform"
    run("rm", "-rf", "--one-file-system", folder)
    folder.mkdir(parents=True)
    yield folder
    if not pytestconfig.getoption("--keep"):
        run("rm", "-rf", "--one-file-system", folder)
