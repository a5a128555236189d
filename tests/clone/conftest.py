"""Each file of tests here has its own World, so tests/apart starts pytest for one file at a time."""
import pytest


@pytest.fixture(scope="module")
def world(request, build, memory):
    return request.module.World(build, str(memory))


@pytest.fixture
def w(world):
    """The world as each test begins with it. pytest shows its log if the test fails."""
    world.reset()
    yield world
    print(world.log)
