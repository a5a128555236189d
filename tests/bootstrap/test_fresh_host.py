"""From an empty directory on a fresh Debian to a proven cluster, with nothing but the package installed.

The controller is a root directory of its own, made of the lab's Debian. `apt` installs the package there from Debian's
package source, with all that it recommends.
"""

import contextlib
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from failoverlib import kinds
from failoverlib.cluster import LAB, NAME, ROOT

pytestmark = pytest.mark.cluster(kinds.Kind(lambda: kinds.addresses_only(ansible_user="root")))
ADDRESSES = {"postgres1": "10.0.0.181", "postgres2": "10.0.0.182", "postgres3": "10.0.0.183"}
VIP, PASSWORD = "10.0.0.180", "lab"  # that of root on every host of the lab
# The lab tells Ansible its own key and host keys by these, and a fresh controller knows nothing.
FORGET = ("ANSIBLE_PRIVATE_KEY_FILE", "ANSIBLE_SSH_COMMON_ARGS", "ANSIBLE_SSH_CONTROL_PATH_DIR", "ANSIBLE_CONFIG", "PGMAHOUT_LAB",
          "XDG_STATE_HOME")


def run(*words: str | Path, **how: object) -> subprocess.CompletedProcess[str]:
    """A command that must go well; what it says is shown."""
    print("+", *words, flush=True)
    return subprocess.run([str(word) for word in words], check=True, text=True, stdin=subprocess.DEVNULL, **how)


@contextlib.contextmanager
def fresh_machine(folder: Path) -> Iterator[Path]:
    """A root directory with the lab's Debian, which is not changed, and this machine's package sources."""
    base = max(Path("/var/cache/pgmahout-lab").glob("base-debian12-*"), key=lambda path: path.stat().st_mtime)
    machine, upper, work = (folder / part for part in ("machine", "upper", "work"))
    for part in (machine, upper, work):
        part.mkdir()
    run("mount", "-t", "overlay", "overlay", "-o", f"lowerdir={base},upperdir={upper},workdir={work}", machine)
    try:
        run("mount", "-t", "proc", "proc", machine / "proc")
        run("mount", "--bind", "/dev", machine / "dev")
        run("mount", "--bind", "/dev/pts", machine / "dev/pts")
        (machine / "etc/apt/sources.list.d/lab.list").unlink()
        run("cp", "/etc/apt/sources.list.d/debian.sources", machine / "etc/apt/sources.list.d")
        run("cp", "/etc/resolv.conf", machine / "etc/resolv.conf")
        yield machine
    finally:
        for part in ("dev/pts", "dev", "proc", "."):
            subprocess.run(["umount", "--lazy", machine / part], check=False)


def install(machine: Path, package: Path) -> None:
    """As README.md says."""
    run("cp", package, machine / "root")
    apt = ["env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq", "-y"]
    run("chroot", machine, *apt, "update")
    run("chroot", machine, *apt, "install", f"/root/{package.name}", stdout=subprocess.DEVNULL)


def type_there(machine: Path, *words: str) -> str:
    """Runs a command on that machine, in the lab's network, in an initially empty directory."""
    forget = [word for name in FORGET for word in ("-u", name)]
    print("$", *words, flush=True)
    done = subprocess.run(
        [LAB, "run", "--name", NAME, "--", "env", *forget, "HOME=/root", "LANG=C.UTF-8", "chroot", machine,
         "sh", "-c", 'mkdir -p /root/empty && cd /root/empty && exec "$@"', "sh", *words],
        text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    print(done.stdout, flush=True)
    assert done.returncode == 0, words
    return done.stdout


@pytest.fixture(scope="module")
def machine(cluster, tmp_path_factory):
    with fresh_machine(tmp_path_factory.mktemp("controller")) as made:
        install(made, max((ROOT / "build/release").glob("pgmahout_*.deb")))
        yield made


def test_init(machine):
    nodes = ",".join(f"{name}={address}" for name, address in ADDRESSES.items())
    type_there(machine, "pgmahout", "init", "mine", "--nodes", nodes, "--vip", VIP)


def test_bootstrap(machine):
    secret = machine / "root/password"
    secret.touch(mode=0o600)
    secret.write_text(PASSWORD + "\n", encoding="utf-8")
    type_there(machine, "pgmahout", "bootstrap", "-i", "mine", "--yes", "--accept-new-host-keys",
               "--password-file", "/root/password")


def test_verify(machine):
    type_there(machine, "pgmahout", "verify", "-i", "mine")


def test_site_by_name_changes_nothing(machine):
    """Runs the same playbook by its collection name, without our ansible.cfg."""
    said = type_there(machine, "env", "ANSIBLE_VAULT_PASSWORD_FILE=/root/empty/mine/.vault-password", "ansible-playbook",
                      "pgmahout.cluster.site", "-i", "mine")
    changed = [line for line in said.splitlines() if "changed=" in line and "changed=0 " not in line]
    assert not changed and "changed=0" in said


def test_switchover_by_name(machine):
    """A playbook of every day, too."""
    type_there(machine, "env", "ANSIBLE_VAULT_PASSWORD_FILE=/root/empty/mine/.vault-password", "ansible-playbook",
               "pgmahout.cluster.switchover", "-i", "mine", "-e", "to=postgres2")


def test_the_collection_from_a_clone_builds_the_cluster_anew(machine):
    """The package's own playbooks are gone then. It gives only the command, and the package for the nodes."""
    play = ("env", "ANSIBLE_VAULT_PASSWORD_FILE=/root/empty/mine/.vault-password", "ansible-playbook", "-i", "mine")
    type_there(machine, *play, "pgmahout.cluster.uninstall", "-e", "destroy=pgmahout")
    run("ansible-galaxy", "collection", "install", "--no-deps", f"git+file://{ROOT}", "-p", machine / "root/.ansible/collections")
    (packaged,) = machine.glob("usr/share/ansible/collections/ansible_collections/pgmahout")
    (for_nodes,) = machine.glob("usr/lib/pgmahout/pgmahout-node*.deb")
    shutil.copy(for_nodes, machine / "root/node.deb")
    shutil.rmtree(packaged)
    type_there(machine, *play, "pgmahout.cluster.site", "-e", "pgmahout_command=/usr/bin/pgmahout", "-e", "pgmahout_package=/root/node.deb")
    type_there(machine, "pgmahout", "verify", "-i", "mine")
