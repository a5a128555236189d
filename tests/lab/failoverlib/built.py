"""The disks of a cluster that site.yml has built, kept for the next suite that would build the same one."""

from __future__ import annotations

import hashlib
import shutil
from pathlib import Path

from failoverlib.cluster import ROOT, Cluster, run
from lablib import images
from lablib.lab import STATE_ROOT, Lab
from lablib.systems import CHOSEN

BUILT_FROM = ("site.yml", "ansible.cfg", "playbooks", "roles", "plugins", "tests/lab/lablib", "tests/lab/failoverlib/watch.py")
KEYS = ("id_ed25519", "id_ed25519.pub")


def place_of(cluster: Cluster) -> Path:
    return images.CACHE_ROOT / f"built-{CHOSEN}-{cluster.stack}" / fingerprint(cluster.inventory)


def fingerprint(own: Path) -> str:
    """Of that folder, and of all else that the disks depend on."""
    files = [file for folder in (own, *(ROOT / name for name in BUILT_FROM))
             for file in sorted([folder, *folder.rglob("*")]) if file.is_file() and file.suffix != ".pyc"]
    digest = hashlib.sha256(repr(images.ready(CHOSEN)).encode())
    for file in (*files, *sorted(ROOT.glob("build/release/pgmahout-node*.deb"))):
        digest.update(file.read_bytes())
    return digest.hexdigest()[:12]


def keep(cluster: Cluster, place: Path, *folders: Path) -> None:
    """Takes the place of an older cluster beside it. The folders are kept with the disks."""
    root = Lab(cluster.name).root
    shutil.rmtree(place.parent, ignore_errors=True)
    partial = place.with_name("partial")
    partial.mkdir(mode=0o700, parents=True)
    _copy(root / "snapshots" / cluster.snapshot, partial / "disks")
    for name in KEYS:
        shutil.copy2(root / name, partial)
    for folder in folders:
        run("cp", "--archive", folder, partial).check_returncode()
    partial.rename(place)


def fetch(cluster: Cluster, place: Path) -> None:
    """Makes them the snapshot of a lab that is up."""
    root = Lab(cluster.name).root
    (root / "snapshots").mkdir(mode=0o700)
    _copy(place / "disks", root / "snapshots" / cluster.snapshot)
    for name in KEYS:
        shutil.copy2(place / name, root)


def _copy(source: Path, target: Path) -> None:
    """Nothing writes into a snapshot's files, so links will do."""
    same_disk = STATE_ROOT.stat().st_dev == images.CACHE_ROOT.stat().st_dev
    run("cp", "--archive", "--link" if same_disk else "--sparse=always", source, target).check_returncode()
