"""The versions of the servers that ./test has installed here. They are those of the distribution. And our own."""
import re
import subprocess
from pathlib import Path


def _version_of(package):
    version = subprocess.run(["dpkg-query", "-W", "-f", "${Version}", package], stdout=subprocess.PIPE, text=True, check=True).stdout
    return re.match(r"[\d.]+", version)[0]


POSTGRESQL = int(_version_of("postgresql"))
PGPOOL = _version_of("pgpool2")
BIN = f"/usr/lib/postgresql/{POSTGRESQL}/bin"
CONF = f"/etc/postgresql/{POSTGRESQL}/main"
VERSION = re.search(r"^version: (\S+)", (Path(__file__).resolve().parents[1] / "galaxy.yml").read_text("utf-8"), re.M)[1]
