"""What lies where on a machine with pgmahout: what the package installs, and what the inventory becomes."""
import json
import os
import subprocess
import tempfile
from pathlib import Path

from .commands import said
from .facts import Facts

# 192.0.2.0/24 is reserved for documentation (RFC 5737).
INVENTORY = """postgres:
  vars:
    pgmahout_network: 192.0.2.0/24
    pgmahout_vip: 192.0.2.100
    pgmahout_postgresql_version: 15
    pgmahout_pgpool_version: "4.3"
    pgmahout_repository: pgdg
    pgmahout_failover_profile: balanced
    pgmahout_postgres_password: a-password-of-nobody-1
    pgmahout_replication_password: a-password-of-nobody-2
    pgmahout_pgpool_password: a-password-of-nobody-3
    pgmahout_watchdog_key: passwordofnobody5
    pgmahout_password_key: passwordofnobody6
  hosts:
    n1: {ansible_host: 192.0.2.1, pgmahout_role: primary}
    n2: {ansible_host: 192.0.2.2}
"""
FAMILIES = {"debian": "12", "el": "9"}
KEPT = ("owner", "group", "mode")


def _packaged(build: Path) -> Facts:
    """The package's files, as links, because those of a build for tests are large."""
    with tempfile.TemporaryDirectory() as root:
        subprocess.run(["cmake", "--install", build, "--prefix", "/usr"], check=True, capture_output=True,
                       env={**os.environ, "DESTDIR": root, "CMAKE_INSTALL_MODE": "ABS_SYMLINK"})
        return {f"package /{file.relative_to(root)}": {} for file in Path(root).rglob("*") if file.is_symlink()}


def _rendered(pgmahout: Path) -> Facts:
    """The files of a node and the names of its units, by the family of its system."""
    facts: Facts = {}
    with tempfile.TemporaryDirectory() as folder:
        hosts, machines = Path(folder, "hosts.yml"), Path(folder, "facts.json")
        hosts.write_text(INVENTORY, encoding="utf-8")
        for family, version in FAMILIES.items():
            machine = {"os_family": family, "os_version": version, "interface": "eth0", "memory_mb": 4096}
            machines.write_text(json.dumps({"n1": machine, "n2": machine}), encoding="utf-8")
            node = json.loads(said(pgmahout, "render", "--json", "-i", hosts, "--facts", machines))["hosts"]["n1"]
            facts |= {f"{family} {file['destination']}": {part: file[part] for part in KEPT} for file in node["files"]}
            facts |= {f"{family} {name}": {"default": value} for name, value in node["layout"].items()}
    return facts


def paths(build: Path) -> Facts:
    """Both, as facts."""
    return _packaged(build) | _rendered(build / "tools/pgmahout")
