"""Newer releases of the hosts' packages, for `pgmahout update`."""

from __future__ import annotations

import subprocess
from pathlib import Path

from failoverlib.cluster import STACK, Cluster
from lablib import images
from lablib.systems import CHOSEN, SYSTEM

SERVER, CLIENT = f"postgresql-{SYSTEM.postgresql}", f"postgresql-client-{SYSTEM.postgresql}"
# The cluster manager's packages, and its units.
MANAGER, UNITS = {"pgpool": (("pgpool2", "libpgpool2", f"{SERVER}-pgpool2"), ("pgpool2",)),
                  "patroni": (("patroni", "etcd-server", "etcd-client"), ("pgmahout-patroni", "pgmahout-etcd"))}[STACK]
SOURCE = "/srv/newer"
POSTGRES = f"usr/lib/postgresql/{SYSTEM.postgresql}/bin/postgres"
BROKEN = "#!/bin/sh\necho 'this release does not start' >&2\nexit 1\n"


class Releases:
    """Packages as the hosts have them, with higher versions."""

    def __init__(self, cluster: Cluster, folder: Path) -> None:
        self.cluster = cluster
        self.folder = folder
        self.made = 0

    def make(self, deb: Path, mark: str, broken: bool = False) -> Path:
        """Rebuilds a package with "+MARK" after its version, also in dependencies on exactly that version."""
        self.made += 1
        tree = self.folder / f"tree{self.made}"
        subprocess.run(["dpkg-deb", "--raw-extract", deb, tree], check=True)
        control = tree / "DEBIAN/control"
        text = control.read_text(encoding="utf-8")
        version = next(line.split(": ")[1] for line in text.splitlines() if line.startswith("Version: "))
        control.write_text(text.replace(version, f"{version}+{mark}"), encoding="utf-8")
        if broken:
            (tree / POSTGRES).write_text(BROKEN, encoding="ascii")
        made = self.folder / f"{deb.name.split('_')[0]}_{version}+{mark}_amd64.deb"
        subprocess.run(["dpkg-deb", "--root-owner-group", "-Zgzip", "-z1", "--build", tree, made], check=True,
                       stdout=subprocess.DEVNULL)
        subprocess.run(["rm", "-r", tree], check=True)
        return made

    def open_source(self) -> None:
        """Gives the hosts a package source that is empty so far."""
        line = f"deb [trusted=yes] file:{SOURCE} ./"
        self.cluster.everywhere(lambda host: self.cluster.on(
            host, "sh", "-c",
            f"mkdir -p {SOURCE} && : >{SOURCE}/Packages && echo '{line}' >/etc/apt/sources.list.d/newer.list"))

    def publish(self, names: tuple[str, ...], mark: str, broken: bool = False) -> None:
        """Adds these packages to the hosts' package source."""
        for name in names:
            found = next(images.ready(CHOSEN).packages.glob(f"{name}_*.deb"))
            made = self.make(found, mark, broken and name == SERVER)
            content = made.read_bytes()
            self.cluster.everywhere(lambda host: self.cluster.put(host, f"{SOURCE}/{made.name}", content))
        index = subprocess.run(["dpkg-scanpackages", "--multiversion", "."], cwd=self.folder, check=True,
                               capture_output=True).stdout
        self.cluster.everywhere(lambda host: self.cluster.put(host, f"{SOURCE}/Packages", index))
