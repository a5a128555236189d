"""Compares the model of tests/simulate with the real programs: PostgreSQL 15 and Pgpool-II 4.3."""
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "clone"))

import pools  # noqa: E402
import servers  # noqa: E402


class World:
    """What tests are given: servers, and Pgpool-II, which is made when the first test wants it."""

    def __init__(self, base):
        self.servers = servers.Servers(base)
        self._pools = None

    def pools(self):
        self._pools = self._pools or pools.Pools(self.servers)
        return self._pools

    def end(self):
        if self._pools:
            self._pools.end()
        self.servers.end()


@pytest.fixture(scope="session")
def w(memory):
    world = World(str(memory))
    yield world
    world.end()
