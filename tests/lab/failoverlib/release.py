"""A cluster that an earlier commit builds and deploys by its own means."""

import re
import subprocess
from functools import cache
from pathlib import Path

from failoverlib.cluster import ROOT, Cluster, Failed, run
from failoverlib.phases import phase
from lablib.images import CACHE_ROOT

VERSION = re.search(r"^version: (\S+)", (ROOT / "galaxy.yml").read_text("utf-8"), re.M)[1]
# The commit of each release before today's version, the oldest first.
RELEASES = {version: commit for version, commit in map(str.split, (ROOT / "tests/release/commits").read_text("ascii").splitlines())
            if version != VERSION}


@cache
@phase("compiling a release")
def built(commit: str) -> Path:
    """The files of a commit, with its programs and its package. They stay in the lab's cache."""
    source = CACHE_ROOT / f"release-{run('git', '-C', ROOT, 'rev-parse', '--short', commit).stdout.strip()}"
    if (source / "build/done").exists():
        return source
    source.mkdir(parents=True, exist_ok=True)
    archive = subprocess.run(["git", "-C", ROOT, "archive", commit], stdout=subprocess.PIPE, check=True)
    subprocess.run(["tar", "-x", "-C", source], input=archive.stdout, check=True)
    done = run("bash", "-c", f'root={source} && . "$root/tests/support.sh" && build_package', seconds=3600)
    if done.returncode != 0:
        raise Failed(f"the release was not built: {done.stdout}")
    (source / "build/done").touch()
    return source


def command(source: Path) -> Path:
    return source / "build/release/tools/pgmahout"


@phase("playbooks")
def deploy(source: Path, cluster: Cluster) -> None:
    """Runs that release's site.yml on new, bare hosts."""
    cluster.lab("up", "-i", cluster.inventory)
    done = run(*cluster.argv("run", "--", "env", "-C", source, "ansible-playbook", "-i", cluster.inventory, "site.yml"),
               seconds=1800)
    print(done.stdout, flush=True)
    if done.returncode != 0:
        raise Failed(f"the release's site.yml ended with {done.returncode}")
