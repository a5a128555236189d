import pytest

from server import server


@pytest.fixture
def served():
    """The directory of a real server."""
    with server() as here:
        yield here
