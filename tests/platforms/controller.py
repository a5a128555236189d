"""A user's own machine: a root directory with a Debian, its Ansible, and nothing of this checkout but the package."""
import hashlib
import re
import shutil
import subprocess

from failoverlib.cluster import ROOT, Failed, run
from lablib import images

COLLECTION = "/usr/share/ansible/collections/ansible_collections/pgmahout/cluster"
PATH = "/usr/local/bin:/usr/sbin:/usr/bin"
APT = ("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq", "-y", "--no-install-recommends")
# The mounts end with the command.
ENTER = """root=$1; shift
mount -t proc proc "$root/proc" && mount --rbind /dev "$root/dev" || exit
while [ "$1" != -- ]; do mkdir -p "$root$1" && mount --bind "$1" "$root$1" || exit; shift; done; shift
exec chroot "$root" "$@"
"""


def must(*words, seconds=1800):
    done = run(*words, seconds=seconds)
    if done.returncode:
        raise Failed(f"{words[-3:]} ended with {done.returncode}: {done.stdout[-3000:]}")
    return done.stdout


class Controller:
    def __init__(self, root):
        self.root = root
        self.shared = []  # directories of this machine, at the same place there
        self.variables = {"HOME": "/root", "LANG": "C.UTF-8", "PATH": PATH}

    def argv(self, *words):
        variables = [f"{name}={value}" for name, value in self.variables.items()]
        return ["unshare", "--mount", "sh", "-c", ENTER, "enter", self.root, *self.shared, "--",
                "/usr/bin/env", "-i", "-C", "/root", *variables, *words]

    def file(self, name):
        """A file in the user's home."""
        return self.root / "root" / name

    def build_package(self):
        """As README.md says. The compiler's cache is this machine's."""
        names = subprocess.run(["git", "ls-files", "-z"], cwd=ROOT, stdout=subprocess.PIPE, check=True).stdout
        self.file("pgmahout").mkdir()
        subprocess.run(["xargs", "-0", "cp", "--parents", "--no-dereference", "-t", self.file("pgmahout")],
                       input=names, cwd=ROOT, check=True)
        if not shutil.which("micromamba"):
            raise Failed("this suite needs micromamba, to install GCC and CMake from conda-forge")
        toolchain, cache = images.CACHE_ROOT / "toolchain", must("ccache", "--get-config", "cache_dir").strip()
        must(ROOT / "cmake/fetch-toolchain", toolchain)
        self.shared += [toolchain, cache]
        must(*self.argv("env", f"CCACHE_DIR={cache}", f"PATH={toolchain}/programs:{PATH}", "pgmahout/package"))
        return next(self.file("pgmahout/build/release").glob("pgmahout_*.deb"))

    def install(self, package=None):
        shutil.copy(package or next(ROOT.glob("build/release/pgmahout_*.deb")), self.file("pgmahout.deb"))
        must(*self.argv(*APT, "--reinstall", "install", "/root/pgmahout.deb"))

    def take_ansible_from_conda(self, version, *packages):
        """Collections that these packages do not bring are Debian's."""
        place = images.CACHE_ROOT / f"ansible-{version}"
        if not (place / "bin/ansible-playbook").exists():
            if not shutil.which("micromamba"):
                raise Failed("this suite needs micromamba, to install Ansible from conda-forge")
            must("micromamba", "create", "-y", "-p", place, "-c", "conda-forge", f"ansible-core={version}", *packages)
        self.shared.append(place)
        self.variables["PATH"] = f"{place}/bin:{PATH}"
        if not list(place.glob("lib/python*/site-packages/ansible_collections")):
            self.variables["ANSIBLE_COLLECTIONS_PATH"] = "/usr/share/ansible/collections:/usr/lib/python3/dist-packages"


def new_controller(system, folder, *packages):
    """The installation is cached. dpkg replaces files and never writes into them, so links to the cache will do."""
    packages = ("ansible", "openssh-client", *packages)
    base = images.ready(system).base
    cached = images.CACHE_ROOT / f"controller-{system}-{hashlib.sha256(repr((base, packages)).encode()).hexdigest()[:12]}"
    controller = Controller(folder / "controller")
    if not cached.exists():
        must("cp", "--archive", base, controller.root)
        (controller.root / "etc/apt/sources.list.d/lab.list").write_text(
            "".join(f"deb {' '.join(source)}\n" for source in images.sources(system)), "utf-8")
        # This machine's source comes with its way of fetching, such as a proxy.
        fetching = re.findall(r"^Acquire::(?:https?::|Check-).*\n", must("apt-config", "dump"), re.M)
        (controller.root / "etc/apt/apt.conf.d/90lab").write_text("".join(fetching), "utf-8")
        shutil.copy("/etc/resolv.conf", controller.root / "etc")
        must(*controller.argv(*APT, "update"))
        must(*controller.argv(*APT, "install", *packages))
        controller.root.rename(cached)
    must("cp", "--archive", "--link", cached, controller.root)
    # The cached lists may name packages that have left the mirror.
    must(*controller.argv(*APT, "update"))
    return controller
