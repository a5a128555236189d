"""A stand-in for the PostgreSQL project's apt repository and its archive, made of the lab's Debian packages."""
import subprocess
import sys
from contextlib import contextmanager

from controller import must
from failoverlib.cluster import HANGS, run, wait_for
from lablib import images
from lablib.systems import CHOSEN, SYSTEM

URL = "http://10.0.0.1:8080"  # the controller's address in the lab
SUITE = f"{SYSTEM.suites[0]}-pgdg"
SETTINGS = {"packages_apt_url": f"{URL}/apt", "packages_apt_archive_url": f"{URL}/archive",
            "packages_apt_key_url": f"{URL}/key.asc"}
OTHER_PACKAGES = f"deb [trusted=yes] {URL}/debian ./\n"


def _name(entry):
    return entry.partition("\n")[0]


def _publish(folder, suite, entries, gpg):
    index = folder / f"dists/{suite}/main/binary-{must('dpkg', '--print-architecture').strip()}"
    index.mkdir(parents=True)
    (index / "Packages").write_text("\n\n".join(entries).replace("Filename: ./", "Filename: pool/") + "\n", "utf-8")
    (folder / "pool").symlink_to(images.ready(CHOSEN).packages)
    fields = {"Origin": "apt.postgresql.org", "Suite": suite, "Codename": suite, "Components": "main"}
    options = [f"-oAPT::FTPArchive::Release::{name}={value}" for name, value in fields.items()]
    release = folder / f"dists/{suite}/Release"
    release.write_text(must("apt-ftparchive", *options, "release", release.parent), "utf-8")
    must(*gpg, "--output", release.with_name("InRelease"), "--clearsign", release)


def _fill(folder):
    """As pgdg will be one day: it has only Pgpool-II 4.8, and the wanted branch has moved to the archive."""
    (folder / "keys").mkdir(mode=0o700, parents=True)
    gpg = ("gpg", "--homedir", folder / "keys", "--batch", "--quiet")
    packages = images.ready(CHOSEN).packages
    entries = (packages / "Packages").read_text("utf-8").strip().split("\n\n")
    pgpool = [entry for entry in entries if "pgpool" in _name(entry)]
    postgresql = [entry for entry in entries if _name(entry).startswith("Package: postgresql") and entry not in pgpool]
    newer = [entry.replace(f"\nVersion: {SYSTEM.pgpool}.", "\nVersion: 4.8.") for entry in pgpool]
    try:
        must(*gpg, "--passphrase=", "--quick-generate-key", "lab", "ed25519", "sign", "never")
        must(*gpg, "--armor", "--output", folder / "key.asc", "--export")
        _publish(folder / "apt", SUITE, postgresql + newer, gpg)
        _publish(folder / "archive", f"{SUITE}-archive", postgresql + pgpool, gpg)
    finally:
        must("gpgconf", "--homedir", folder / "keys", "--kill", "gpg-agent")
    (folder / "debian").mkdir()
    (folder / "debian/pool").symlink_to(packages)
    others = "\n\n".join(entry for entry in entries if entry not in pgpool + postgresql)
    (folder / "debian/Packages").write_text(others.replace("Filename: ./", "Filename: pool/") + "\n", "utf-8")


@contextmanager
def served(cluster, folder):
    """Meanwhile the hosts get PostgreSQL and Pgpool-II from nowhere else. Gives the signing key."""
    _fill(folder)
    words = cluster.argv("run", "--", sys.executable, "-m", "http.server", "--directory", folder, "8080")
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
        try:
            ask = f"import urllib.request; urllib.request.urlopen('{URL}/key.asc')"
            assert wait_for(lambda: not run(*cluster.argv("run", "--", sys.executable, "-c", ask)).returncode, HANGS)
            cluster.everywhere(lambda host: cluster.put(host, "/etc/apt/sources.list.d/lab.list", OTHER_PACKAGES.encode()))
            yield (folder / "key.asc").read_bytes()
        finally:
            server.terminate()
