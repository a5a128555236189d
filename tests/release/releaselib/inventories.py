"""Inventories of the release, with the clusters that they described to it."""
import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .likeness import differences

FORMER_DEFAULTS = Path(__file__).resolve().parents[1] / "former_defaults.yml"
# The options of `pgmahout init`, by the name of the inventory that it creates.
INIT = {
    "init": "--vip 10.0.0.180 --nodes postgres1=10.0.0.181,postgres2=10.0.0.182,postgres3=10.0.0.183",
    "init-all": "--vip 10.1.2.9 --network 10.1.2.0/25 --nodes a=10.1.2.3,b=10.1.2.4 --cluster-name zoo --pg-version 15 "
                "--profile safe --synchronous priority --ssh-user admin",
}


def described(pgmahout: Path, place: Path) -> dict[str, Any]:
    """The cluster that the inventory in that place describes, or that it is refused."""
    password = place / "vault-password"
    words = ["--vault-password-file", password] if password.exists() else []
    done = subprocess.run([pgmahout, "inventory", "-i", place / "inventory", *words], capture_output=True, text=True,
                          check=False, env={**os.environ, "HOME": "/root"}, stdin=subprocess.DEVNULL, timeout=60)
    text = done.stdout.replace(str(place), "PLACE")  # paths from inventory_dir differ between checkouts
    found: dict[str, Any] = json.loads(text) if done.returncode == 0 else {"refused": done.stderr}
    return found


def record(checkout: Path, pgmahout: Path, folder: Path) -> None:
    """The inventories that `init` makes, and the examples."""
    for name, options in INIT.items():
        (folder / name).mkdir(parents=True)
        made = folder / name / "inventory"
        subprocess.run([pgmahout, "init", made, *options.split()], check=True, capture_output=True,
                       stdin=subprocess.DEVNULL)
        (made / ".vault-password").rename(folder / name / "vault-password")  # nobody uses what it opens
        (made / ".gitignore").unlink()
    for given in (checkout / "inventories").iterdir():
        shutil.copytree(given, folder / given.name / "inventory")
    for place in folder.iterdir():
        cluster = described(pgmahout, place)
        if "refused" in cluster:  # an example that lacks its vault
            shutil.rmtree(place)
        else:
            (place / "cluster.json").write_text(json.dumps(cluster, indent=1) + "\n", encoding="utf-8")


def complaints(pgmahout: Path, folder: Path) -> Iterator[tuple[str, str]]:
    """Each inventory, with what is described otherwise today."""
    for place in sorted(folder.iterdir()):
        before = json.loads((place / "cluster.json").read_text(encoding="utf-8"))
        before.pop("restart_first", None)  # `restart` says it
        with tempfile.TemporaryDirectory() as scratch:
            copy = Path(shutil.copytree(place, Path(scratch, "place")))
            now = described(pgmahout, copy)
            (copy / "inventory/group_vars/all").mkdir(exist_ok=True)
            shutil.copy(FORMER_DEFAULTS, copy / "inventory/group_vars/all")
            now = now if "refused" in now else described(pgmahout, copy)
        yield place.name, now.get("refused") or "; ".join(differences(before, now))
