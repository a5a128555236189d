"""A Debian 13 controller builds the package, and sets up Debian 12 nodes with its own Ansible."""
import re

import pytest
from controller import must, new_controller
from failoverlib import kinds
from story import FAILED_TASK, Story

pytestmark = pytest.mark.cluster(kinds.UNKNOWN)
PROGRAMS = ("sha256sum", "/usr/bin/pgmahout", "/usr/libexec/pgmahout/on_node")


def repacked(controller, name, old, new):
    """The node package with another line in its description. Returns the option that names it."""
    package, tree = next(controller.root.glob("usr/lib/pgmahout/*.deb")), controller.file(f"{name}/tree")
    tree.parent.mkdir()
    must("dpkg-deb", "--raw-extract", package, tree)
    text, count = re.subn(old, new, (tree / "DEBIAN/control").read_text("utf-8"))
    assert count == 1
    (tree / "DEBIAN/control").write_text(text, "utf-8")
    must("dpkg-deb", "-Zgzip", "-z1", "--build", tree, tree.with_name(package.name))
    return f"--extra-vars=pgmahout_package=/root/{name}/{package.name}"


def test_newer_controller(cluster, scratch):
    for_building = must("bash", "-c", "root=$PWD; . tests/support.sh; packages_of build").split()
    controller = new_controller("debian13", scratch, *for_building)
    controller.install(controller.build_package())
    story = Story(cluster, controller)
    story.has_ansible("2.19")
    assert not story.init()
    story.builds_the_cluster()
    story.proves_itself()

    before = cluster.everywhere(lambda host: cluster.on(host, *PROGRAMS))
    foreign = repacked(controller, "foreign", r"Architecture: \w+", "Architecture: riscv64")
    assert "it is for riscv64, and this node is" in story.is_refused(foreign)
    too_new = repacked(controller, "too-new", r"libc6 \(>= [\d.]+\)", "libc6 (>= 2.38)")
    assert "it needs libc6 2.38, and this node has 2.36" in story.is_refused(too_new)
    assert "it needs libc6 2.38" in story.is_refused(too_new, playbook="playbooks/rolling_update.yml")
    assert "it needs libc6 2.38" in story.play(too_new, "--tags", "tools", code=FAILED_TASK)
    assert cluster.everywhere(lambda host: cluster.on(host, *PROGRAMS)) == before
