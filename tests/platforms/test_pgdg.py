"""Packages from a signed repository laid out like pgdg's, with the newest Ansible that conda-forge has."""
import pgdg
import pytest
from controller import new_controller
from failoverlib import kinds
from lablib.systems import SYSTEM
from story import FAILED, Story

pytestmark = pytest.mark.cluster(kinds.UNKNOWN)
SOURCES = "/etc/apt/sources.list.d"
# The first host has no source of pgdg.
THEIR_SOURCES = {
    "postgres2": ("postgres.list", f"deb [signed-by=/etc/apt/their.asc] {pgdg.URL}/apt {pgdg.SUITE} main"),
    "postgres3": ("pgdg.sources", f"Types: deb\nURIs: {pgdg.URL}/apt\nSuites: {pgdg.SUITE}\nComponents: main\n"
                                  "Signed-By: /etc/apt/their.asc")}
SETTINGS = pgdg.SETTINGS | {"pgmahout_pgpool_version": SYSTEM.pgpool}


def test_pgdg(cluster, scratch):
    story = Story(cluster, new_controller("debian12", scratch))
    story.controller.install()
    story.controller.take_ansible_from_conda("2.20", "ansible=13")
    story.has_ansible("2.20")
    with pgdg.served(cluster, scratch / "pgdg") as key:
        for host, (name, text) in THEIR_SOURCES.items():
            cluster.put(host, "/etc/apt/their.asc", key)
            cluster.put(host, f"{SOURCES}/{name}", f"{text}\n".encode())
        assert story.init("--pgdg") == ["PostgreSQL 17 with Pgpool-II 4.7 from pgdg on Debian 13 is untested"]

        cluster.on("postgres1", "dpkg", "--purge", "--force-depends", "ca-certificates")
        story.configure(**SETTINGS | {"packages_apt_key_url": "https://10.0.0.1/key.asc"})
        said = story.bootstrap(code=FAILED)
        assert "from pgdg on Debian 13 is untested" in said
        assert "Nothing was changed. The packages could not be installed: HTTPS needs certificates" in said

        story.configure(**SETTINGS)  # postgres1 still lacks the certificates, and its PgBouncer needs them
        story.builds_the_cluster()
        for host, (name, text) in THEIR_SOURCES.items():
            assert cluster.on(host, "cat", f"{SOURCES}/{name}") == text
        for host in cluster.names:
            assert "\nW:" not in cluster.on(host, "apt-get", "update", "--error-on=any")
            assert "Inst pgpool2" not in cluster.on(host, "apt-get", "--simulate", "dist-upgrade")
        story.proves_itself()
