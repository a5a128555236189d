"""The cluster that grows old, and how one part of its life hands it to the next."""

import shutil
from pathlib import Path

from backuplib.places import Place, must
from failoverlib import built
from failoverlib.cluster import ROOT
from failoverlib.initial import InitialCluster
from lablib import images
from steps import is_healthy

NAME = "life"
INVENTORY = ROOT / "build/inventories" / NAME


class AgedCluster(InitialCluster):
    """Its inventory exists, and its owner edits that over the years."""

    def __init__(self):
        super().__init__(NAME, reuse=True)

    def append(self, file, text):
        with (self.inventory / file).open("a", encoding="utf-8") as opened:
            opened.write(text)

    def replace(self, file, old, new):
        text = (self.inventory / file).read_text(encoding="utf-8")
        assert old in text
        (self.inventory / file).write_text(text.replace(old, new), encoding="utf-8")


def left_by(part):
    """Where the part leaves the cluster. Other code has made another cluster, so the name depends on it."""
    return images.CACHE_ROOT / f"life-{part}" / built.fingerprint(Path(__file__).parent)


def keep(cluster, part):
    """The hosts are off meanwhile: the repository must not get WAL that the kept disks lack."""
    place = left_by(part)
    cluster.lab("kill", *cluster.names)
    cluster.lab("snapshot", cluster.snapshot)
    built.keep(cluster, place, cluster.inventory, Place(cluster).root)


def take_over(part):
    """The cluster that the part has left, running."""
    place = left_by(part)
    shutil.rmtree(INVENTORY, ignore_errors=True)
    shutil.copytree(place / NAME, INVENTORY)
    cluster = AgedCluster()
    cluster.lab("up", "-i", cluster.inventory)
    built.fetch(cluster, place)
    repository = Place(cluster)
    must("cp", "--archive", place / repository.root.name, repository.disk)
    cluster.lab("restore", cluster.snapshot)
    cluster.lab("boot", *cluster.names)
    cluster.lab("pin")
    is_healthy(cluster)
    return cluster
