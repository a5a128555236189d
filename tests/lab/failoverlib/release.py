"""A cluster that an earlier commit builds and deploys by its own means."""

import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from failoverlib.cluster import ROOT, Cluster, Failed, run
from failoverlib.phases import phase

# The commit of each release, the oldest first.
RELEASES = dict(line.split() for line in (ROOT / "tests/release/commits").read_text("ascii").splitlines())


@contextmanager
def checkout(commit: str) -> Iterator[Path]:
    """The files of a commit, in a directory that is gone afterwards."""
    with tempfile.TemporaryDirectory(prefix="pgmahout-release-") as directory:
        archive = subprocess.run(["git", "-C", ROOT, "archive", commit], stdout=subprocess.PIPE, check=True)
        subprocess.run(["tar", "-x", "-C", directory], input=archive.stdout, check=True)
        yield Path(directory)


@phase("compiling a release")
def build(source: Path) -> None:
    """The programs and the package, in that checkout."""
    done = run("bash", "-c", f'root={source} && . "$root/tests/support.sh" && build_package', seconds=3600)
    if done.returncode != 0:
        raise Failed(f"the release was not built: {done.stdout}")


@phase("playbooks")
def deploy(source: Path, cluster: Cluster) -> None:
    """Builds that checkout, and runs its site.yml on new, bare hosts."""
    build(source)
    cluster.lab("up", "-i", cluster.inventory)
    done = run(*cluster.argv("run", "--", "env", "-C", source, "ansible-playbook", "-i", cluster.inventory, "site.yml"),
               seconds=1800)
    print(done.stdout, flush=True)
    if done.returncode != 0:
        raise Failed(f"the release's site.yml ended with {done.returncode}")
