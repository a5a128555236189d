"""The cache of built clusters: for each kind, the disks and the inventory of the last one that was built."""

from __future__ import annotations

import hashlib
import shutil
from collections.abc import Iterable
from datetime import date
from pathlib import Path

from failoverlib.cluster import ROOT, STACK, Cluster, run
from lablib import images
from lablib.lab import STATE_ROOT, Lab
from lablib.systems import CHOSEN

BUILT_FROM = ("site.yml", "ansible.cfg", "playbooks", "roles", "plugins", "tests/lab/lablib", "tests/lab/failoverlib/kinds.py",
              "tests/lab/failoverlib/watch.py")
KEYS = ("id_ed25519", "id_ed25519.pub")
# `init` draws their content anew each time.
SECRETS = ("vault", ".vault-password")


def place_of(kind: str, origin: str) -> Path:
    return images.CACHE_ROOT / f"built-{CHOSEN}-{STACK}-{kind}" / origin


def digest(*places: Path) -> str:
    """Of all files at these places."""
    files = [file for place in places for file in sorted([place, *place.rglob("*")])
             if file.is_file() and file.suffix != ".pyc" and file.name not in SECRETS]
    return hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()[:12]


def fingerprint(inventory: Path, more: Iterable[str]) -> str:
    """Of all that the disks depend on. The day counts too, because an old backup is a finding."""
    files = digest(inventory, *(ROOT / name for name in (*BUILT_FROM, *more)), *ROOT.glob("build/release/pgmahout-node*.deb"))
    return hashlib.sha256(f"{images.ready(CHOSEN)} {date.today()} {files}".encode()).hexdigest()[:12]


def keep(cluster: Cluster, place: Path, made_by: Iterable[str]) -> None:
    """The lab's snapshot takes the place of an older cluster of that kind."""
    root = Lab(cluster.name).root
    shutil.rmtree(place.parent, ignore_errors=True)
    partial = place.with_name("partial")
    partial.mkdir(mode=0o700, parents=True)
    _link(root / "snapshots" / cluster.snapshot, partial / "disks")
    for name in KEYS:
        shutil.copy2(root / name, partial)
    shutil.copytree(cluster.inventory, partial / "inventory")
    (partial / "shown").write_text("\n".join(made_by), "utf-8")
    partial.rename(place)


def fetch(cluster: Cluster, place: Path) -> None:
    """Makes the disks the snapshot of a lab that is up."""
    root = Lab(cluster.name).root
    (root / "snapshots").mkdir(mode=0o700)
    _link(place / "disks", root / "snapshots" / cluster.snapshot)
    for name in KEYS:
        shutil.copy2(place / name, root)
    shutil.rmtree(cluster.inventory)
    shutil.copytree(place / "inventory", cluster.inventory)


def _link(source: Path, target: Path) -> None:
    """Nothing writes into a snapshot's files, so links will do."""
    same_disk = STATE_ROOT.stat().st_dev == images.CACHE_ROOT.stat().st_dev
    run("cp", "--archive", "--link" if same_disk else "--sparse=always", source, target).check_returncode()
