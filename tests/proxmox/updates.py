"""A source of security updates for the lab's cloud hosts, which unattended-upgrades installs."""
import re
import subprocess
import tempfile
from pathlib import Path

from failoverlib.cluster import HANGS, wait_for
from lablib import disk
from lablib.lab import Lab
from lablib.shell import run

SOURCE = b"deb [trusted=yes] file:/srv/shared/updates ./\n"
# Keeps dpkg's lock until the test lets it go on.
LINGER = """#!/bin/sh
for _ in $(seq 900); do [ -e /srv/shared/updates/go-on ] && break; sleep 1; done
"""


class Updates:
    def __init__(self, cluster):
        self.cluster = cluster
        self.folder = disk.shared(Lab(cluster.name)) / "updates"
        self.folder.mkdir(exist_ok=True)

    def publish(self, package, suffix, after_installation=""):
        """The same files under a higher version."""
        with tempfile.TemporaryDirectory() as scratch:
            tree = Path(scratch) / "tree"
            run(["dpkg-deb", "--raw-extract", package, tree])
            control = tree / "DEBIAN/control"
            control.write_text(re.sub(r"(?m)^Version: .*", rf"\g<0>+{suffix}", control.read_text("utf-8")), "utf-8")
            if after_installation:
                (tree / "DEBIAN/postinst").write_text(after_installation, "ascii")
                (tree / "DEBIAN/postinst").chmod(0o755)
            run(["dpkg-deb", "-Znone", "--build", tree, self.folder])
        for name, words in (("Packages", ["packages"]), ("Release", ["-oAPT::FTPArchive::Release::Origin=lab", "release"])):
            index = subprocess.run(["apt-ftparchive", *words, "."], cwd=self.folder, capture_output=True, check=True).stdout
            (self.folder / name).write_bytes(index)

    def begin_on(self, host):
        """As the daily timers do."""
        self.cluster.put(host, "/etc/apt/sources.list.d/updates.list", SOURCE)
        self.cluster.on(host, "sh", "-ec", "rm -f /var/lib/apt/periodic/*; apt-get -q update; "
                        "systemctl start --no-block apt-daily-upgrade", seconds=HANGS)

    def let_go_on(self):
        (self.folder / "go-on").touch()

    def wait_for_end(self, host):
        assert wait_for(lambda: self.cluster.try_on(host, "systemctl", "show", "-P", "ActiveState", "apt-daily-upgrade") == "inactive", HANGS)
