"""A first user's story with the PostgreSQL project's own packages. It needs the Internet, so only `real-pgdg` runs it."""
import internet
import pytest
from controller import new_controller
from failoverlib import kinds
from lablib.systems import CHOSEN
from story import Story

pytestmark = pytest.mark.cluster(kinds.UNKNOWN)


def test_real_pgdg(cluster, scratch):
    story = Story(cluster, new_controller(CHOSEN, scratch))
    story.controller.install()
    with internet.for_apt(cluster, scratch):
        story.init("--pgdg", "--ssh-user", "debian")
        story.builds_the_cluster()
        assert "pgdg" in cluster.sql(cluster.primary(), "SHOW server_version")
        story.proves_itself()
