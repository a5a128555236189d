"""What the packages and the collection bring, and what becomes of a node that has the first release's package.

The packages are those in build/release that `cpack -G DEB` made. Nothing of this machine is changed: dpkg works on directories of its own,
and whatever is run has no network. It needs root.
"""
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build/release"
PROGRAMS = ("usr/bin/pgmahout", "usr/libexec/pgmahout/on_node")
COLLECTION = "usr/share/ansible/collections"
INVENTORY = "postgres: {hosts: {n1: {ansible_connection: local}, n2: {ansible_connection: local}}}\n"


@pytest.fixture
def folder(here):
    return here


def expect(truth: object, message: str) -> None:
    assert truth, message


def said(*words: str | Path, code: int = 0, cwd: Path | None = None, **variables: str | Path) -> str:
    """All that a command says, which has no network and no settings of Ansible's but these."""
    clean = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    done = subprocess.run(
        ["unshare", "--net", "--", *map(str, words)], text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT, check=False, cwd=cwd, timeout=300,
        env={**clean, "ANSIBLE_NOCOLOR": "1", "LC_ALL": "C.UTF-8", **{name: str(text) for name, text in variables.items()}})
    expect(done.returncode == code, f"{' '.join(map(str, words))} ended with {done.returncode}: {done.stdout[-1500:]}")
    return done.stdout


def package(name: str) -> Path:
    """The newest of these that was built."""
    found = sorted(BUILD.glob(f"{name}_*.deb"), key=lambda path: path.stat().st_mtime)
    expect(found, f"no package {name} in {BUILD}: run cpack there")
    return found[-1]


def unpacked(name: str, folder: Path) -> Path:
    """The files of a package."""
    said("dpkg-deb", "--extract", package(name), folder / name)
    return folder / name


class Machine:
    """dpkg takes this directory for a machine. It lacks the packages' dependencies."""

    def __init__(self, folder: Path) -> None:
        self.root = folder / "root"
        (self.root / "var/lib/dpkg/info").mkdir(parents=True)
        (self.root / "var/lib/dpkg/updates").mkdir()
        for name in ("status", "available"):
            (self.root / "var/lib/dpkg" / name).touch()

    def dpkg(self, *words: str | Path, code: int = 0) -> str:
        return said("dpkg", f"--root={self.root}", "--force-script-chrootless", "--force-depends", *words, code=code)

    def owner(self, path: str) -> str:
        return self.dpkg("--search", path).partition(":")[0]


def test_a_node_may_be_the_controller(folder: Path) -> None:
    """The command is the controller's then, whatever is installed first or again."""
    machine = Machine(folder)
    for name in ("pgmahout-node", "pgmahout", "pgmahout-node"):
        machine.dpkg("--install", package(name))
    expect(machine.owner("/usr/bin/pgmahout") == "pgmahout", "the node's package took the command")
    expect(machine.owner("/usr/libexec/pgmahout/on_node") == "pgmahout-node", "the node has no executables")


def test_the_controller_carries_the_nodes_package(folder: Path) -> None:
    inner = list(unpacked("pgmahout", folder).glob("usr/lib/pgmahout/pgmahout-node_*.deb"))
    expect(len(inner) == 1, f"it carries {inner}")
    expect(inner[0].read_bytes() == package("pgmahout-node").read_bytes(), "it is another build")


def test_what_is_linked_is_depended_on(folder: Path) -> None:
    """The packages are refused where the executables would not start."""
    for name, program in (("pgmahout", "usr/bin/pgmahout"), ("pgmahout-node", "usr/libexec/pgmahout/on_node")):
        depends = said("dpkg-deb", "--field", package(name), "Depends")
        versions = re.findall(r"\(GLIBC_([\d.]+)\)", said("objdump", "-T", unpacked(name, folder) / program))
        newest = max(versions, key=lambda text: [int(part) for part in text.split(".")])
        expect(f"libc6 (>= {newest})" in depends, f"{name} needs libc6 {newest}, and says {depends}")


@pytest.mark.parametrize("program", (*PROGRAMS, "usr/libexec/pgmahout/rewind_filter.so", "usr/libexec/pgmahout/commit_guard.so"))
def test_nothing_of_the_compiler_is_loaded(folder: Path, program: str) -> None:
    """A node has an older C++ library, and whoever makes the builder's directory there must not get in by that."""
    headers = said("objdump", "-p", unpacked("pgmahout-node", folder) / program)
    found = re.findall(r"NEEDED +lib(?:stdc\+\+|gcc_s|atomic).*|R(?:UN)?PATH.*", headers)
    expect("libc.so" in headers and not found, f"{program} has {found}")


@pytest.mark.parametrize("program", PROGRAMS)
def test_no_wait_is_timed_by_the_wall_clock(folder: Path, program: str) -> None:
    """It would last an hour longer when the clock is set back by an hour."""
    waits = re.findall(r"pthread_cond_\w+wait", said("objdump", "-T", unpacked("pgmahout-node", folder) / program))
    expect(waits == ["pthread_cond_clockwait"], f"{program} waits with {waits}")


def test_the_rpm_requires_nothing_that_only_debian_has(folder: Path) -> None:
    said("cpack", "-G", "RPM", "-B", folder, "-D", "CPACK_RPM_COMPRESSION_TYPE=gzip", cwd=BUILD)
    required = said("rpm", "-qpR", *folder.glob("*.rpm"))
    expect("libcurl.so.4()" in required and "CURL_OPENSSL" not in required, required)


def test_every_command_has_its_manual_page(folder: Path) -> None:
    """With every option that its help names."""
    tree = unpacked("pgmahout", folder)
    program = tree / "usr/bin/pgmahout"
    commands = re.findall(r"^  ([a-z-]+) ", said(program, "--help").partition("Subcommands:")[2], re.MULTILINE)
    expect("bootstrap" in commands, f"--help lists {commands}")
    for command in commands:
        page = (tree / f"usr/share/man/man1/pgmahout-{command}.1").read_text(encoding="utf-8").replace("\\-", "-")
        missing = set(re.findall(r"--[a-z][a-z-]+", said(program, command, "--help"))) - set(re.findall(r"--[a-z-]+", page))
        expect(not missing, f"the page of {command} does not tell of {missing}")


def test_bootstrap_finds_its_playbook(folder: Path) -> None:
    """In an empty directory. It gets as far as the hosts, which do not answer."""
    program = unpacked("pgmahout", folder) / "usr/bin/pgmahout"
    said(program, "init", "mine", "--nodes", "n1=10.0.0.1,n2=10.0.0.2,n3=10.0.0.3", "--vip", "10.0.0.9", cwd=folder)
    said(program, "bootstrap", "-i", "mine", "--check", cwd=folder, code=7, HOME=folder)


def test_packaged_playbooks_are_found_by_name(folder: Path) -> None:
    by_name(unpacked("pgmahout", folder) / COLLECTION, folder)


def test_the_collection_is_installed_from_a_clone(folder: Path) -> None:
    """What is in the working directory, committed or not."""
    clone = folder / "clone"
    tracked = said("git", "-C", ROOT, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    for name in filter(None, tracked):
        if not name.startswith("tests/") and os.path.lexists(ROOT / name):
            (clone / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / name, clone / name, follow_symlinks=False)
    said("git", "-C", clone, "init", "--quiet")
    said("git", "-C", clone, "add", "--all")
    said("git", "-C", clone, "-c", "user.name=x", "-c", "user.email=x@localhost", "commit", "--quiet", "-m", "All")
    said("ansible-galaxy", "collection", "install", f"git+file://{clone}", "-p", folder / "collections", HOME=folder)
    ours = folder / "collections/ansible_collections/pgmahout/cluster"
    here = {path.name for path in ours.iterdir()}
    expect(not here & {"tests", "tools", "build", "inventories"}, f"it brings {sorted(here)}")
    by_name(folder / "collections", folder)


def by_name(collections: Path, folder: Path) -> None:
    """Playbooks, roles and the module are found without our ansible.cfg, and anything missing is reported."""
    (folder / "hosts.yml").write_text(INVENTORY, encoding="utf-8")
    settings = {"ANSIBLE_COLLECTIONS_PATH": collections, "HOME": folder}
    names = [f"pgmahout.cluster.{file.stem}" for file in (ROOT / "playbooks").glob("*.yml")]
    said("ansible-playbook", "-i", "hosts.yml", "--syntax-check", "-e", "node=n1", *names, cwd=folder, **settings)
    probed = said("ansible", "localhost", "-m", "pgmahout.cluster.pgmahout_probe", "-a",
                  "data_directory=/none bin_directory=/none socket_directory=/none port=1 superuser=postgres",
                  cwd=folder, **settings)
    expect('"obstacles"' in probed, probed)
    (folder / "group_vars").mkdir()
    (folder / "group_vars/postgres.yml").write_text("pgmahout_command: /none\n", encoding="utf-8")
    for name in ("site", "switchover"):
        told = said("ansible-playbook", "-i", "hosts.yml", f"pgmahout.cluster.{name}", cwd=folder, code=2, **settings)
        expect('(looked for /none). It comes with the package \\"pgmahout\\"' in told, told)


def test_of_the_wal_that_was_set_aside_only_that_without_a_commit_expires(folder):
    root = unpacked("pgmahout-node", folder)
    rules = root / "usr/lib/tmpfiles.d/pgmahout.conf"
    rules.write_text(rules.read_text().replace(" 90d", " m:90d"))  # no test can age the other times of a file
    files = [root / "var/lib/pgmahout/diverged" / name / "000000010000000000000003"
             for name in ("2020-01-01T00:00:00.000Z-timeline1", "2020-01-01T00:00:00.000Z-no-commit-timeline1")]
    for file in files:
        file.parent.mkdir(parents=True)
        file.touch()
        os.utime(file, (1e9, 1e9))
    said("systemd-tmpfiles", "--clean", f"--root={root}", rules)
    assert [file.exists() for file in files] == [True, False]
