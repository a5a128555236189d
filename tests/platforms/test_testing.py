"""Debian testing on the nodes and the controller: the newest PostgreSQL, cluster managers and Ansible, with sudo-rs."""
import pytest
from controller import new_controller
from failoverlib import kinds
from steps import played
from story import Story

pytestmark = pytest.mark.cluster(kinds.UNKNOWN)
# As on Ubuntu 26.04. The user's sudo asks for the password.
SUDO_RS = """apt-get -qq update && apt-get -qq -y install sudo-rs
ln -s /usr/bin/sudo-rs /usr/local/bin/sudo && ln -s /usr/bin/visudo-rs /usr/local/sbin/visudo
ln -sf /usr/bin/sudo-rs /usr/bin/sudo && ln -sf /usr/bin/visudo-rs /usr/sbin/visudo
echo 'debian ALL=(ALL:ALL) ALL' >/etc/sudoers.d/90-lab"""


def test_debian_testing(cluster, scratch):
    cluster.everywhere(lambda host: cluster.on(host, "sh", "-ec", SUDO_RS, seconds=300))
    story = Story(cluster, new_controller("testing", scratch))
    story.controller.install()
    story.has_ansible("2.22")
    assert not story.init("--ssh-user", "debian")
    assert "untested" not in story.builds_the_cluster()
    host = cluster.primary()
    assert cluster.sql(host, "show server_version").startswith("18.")
    assert cluster.on(host, "dpkg-query", "-W", "-f", "${Version}", "pgpool2").startswith("4.7.")
    assert "sudo-rs" in cluster.on(host, "sudo", "--version")
    cluster.on(host, "visudo", "-c")
    story.fails_over()
    story.backs_up()

    cluster.stack, cluster.other_port = "patroni", 5000
    story.configure(pgmahout_stack="patroni")
    played(cluster, lambda trial: trial.fault("convert.yml", lambda: story.play("-e", "confirm=patroni", playbook="convert")), scratch)
    assert cluster.on(host, "dpkg-query", "-W", "-f", "${Version}", "patroni").startswith("4.1.")
    story.fails_over()
    story.changes_nothing_more()
