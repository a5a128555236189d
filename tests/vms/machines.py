"""The Vagrantfile's three machines, made from a clone of the last commit, under a libvirt of their own.

The disks stay in the cache, so a later suite boots what an earlier one has built.
"""
import json
import os
import shlex
import signal
import subprocess
import time
from pathlib import Path

import box
from failoverlib.cluster import LEDGER_PASSWORD, ROOT, wait_for
from lablib.images import CACHE_ROOT

HOME = CACHE_ROOT / "vms"
CLONE = HOME / "my clone"
ADDRESSES = {f"postgres{n}": f"192.168.56.18{n}" for n in (1, 2, 3)}
VIP = "192.168.56.180"
SETTINGS = {"pgmahout_users": [{"name": "ledger", "password": LEDGER_PASSWORD}],
            "pgmahout_databases": [{"name": "ledger", "owner": "ledger"}]}
QEMU_CONF = ('user = "root"\ngroup = "root"\nsecurity_driver = "none"\ncgroup_controllers = []\nnamespaces = []\n'
             'remember_owner = 0\nstdio_handler = "file"\n')
# Seconds after which even an emulated machine counts as hung.
HANGS = 900
# Vagrant's home is not the usual one, and the user has no known hosts.
ENVIRONMENT = dict(os.environ, VAGRANT_HOME=str(HOME / "vagrant"), VAGRANT_DEFAULT_PROVIDER="libvirt",
                   VAGRANT_CHECKPOINT_DISABLE="1", LIBVIRT_DEFAULT_URI="qemu:///system")


def run(*words, stdin="", seconds=HANGS):
    return subprocess.run([str(word) for word in words], cwd=CLONE if CLONE.is_dir() else ROOT, env=ENVIRONMENT,
                          input=stdin, text=True, timeout=seconds, check=False, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT)


def must(*words, **options):
    done = run(*words, **options)
    assert done.returncode == 0, done.stdout[-3000:]
    return done.stdout.strip()


def type_in(*words, code=0):
    """What a user types in the clone. Its output is shown as it comes."""
    print("$", *words, flush=True)
    begun = time.monotonic()
    with subprocess.Popen(["timeout", "3h", *words], cwd=CLONE, env=ENVIRONMENT, text=True, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        lines = [print(f"{time.monotonic() - begun:5.0f}", line, end="", flush=True) or line for line in process.stdout]
    assert process.returncode == code, "".join(lines[-40:])
    return "".join(lines)


def pgmahout(*words, code=0):
    return type_in("build/release/tools/pgmahout", *words, "-i", "inventories/vagrant", code=code)


def start_libvirt():
    """Needs tests/apart, whose end is a power cut for all machines."""
    if run("virsh", "version").returncode == 0 and Path("/run/libvirt/ours").exists():
        return
    for place in ("/etc/libvirt", "/var/lib/libvirt", "/var/log/libvirt", "/var/cache/libvirt"):
        own = HOME / "libvirt" / place.strip("/")
        own.mkdir(parents=True, exist_ok=True)
        Path(place).mkdir(exist_ok=True)
        must("mount", "--bind", own, place)
    Path("/run/libvirt").mkdir(exist_ok=True)
    must("mount", "-t", "tmpfs", "tmpfs", "/run/libvirt")
    Path("/run/libvirt/ours").touch()
    Path("/etc/libvirt/qemu.conf").write_text(QEMU_CONF, "utf-8")
    run("useradd", "--system", "--user-group", "libvirt-qemu")  # libvirtd ends without it, though it uses root
    must("libvirtd", "--daemon")
    assert wait_for(lambda: run("virsh", "version").returncode == 0, 120)


def forget():
    must("rm", "-rf", "--one-file-system", HOME)


def clone():
    HOME.mkdir(exist_ok=True)
    must("git", "clone", "--quiet", ROOT, CLONE)
    configure()
    must("tar", "-C", box.ready(), "-cf", HOME / "lab.box", ".")
    must("vagrant", "box", "add", "--name", "debian/bookworm64", HOME / "lab.box")
    (HOME / "lab.box").unlink()


def configure():
    (CLONE / "inventories/vagrant/group_vars/postgres/zz.yml").write_text(json.dumps(SETTINGS), "utf-8")


def product():
    """Names what site.yml puts on the machines, as of the last commit."""
    return must("git", "-C", ROOT, "rev-parse", *(f"HEAD:{part}" for part in (
        "Vagrantfile", "inventories/vagrant", "playbooks", "roles", "site.yml", "templates", "tools")))


def note_built():
    (HOME / "built").write_text(product(), "utf-8")


def bring_up():
    """Boots the machines that an earlier suite has left, and upgrades them if the product has changed since."""
    if not CLONE.is_dir():
        clone()
    if (HOME / "built").exists() and (HOME / "built").read_text("utf-8") == product():
        for name in ADDRESSES:
            power_on(name)
        for name in ADDRESSES:
            await_login(name)
    else:
        must("git", "fetch", "--quiet", ROOT, "HEAD")
        must("git", "reset", "--quiet", "--hard", "FETCH_HEAD")
        configure()
        type_in("./package")
        type_in("vagrant", "up", "--provision", "--no-destroy-on-error")
        note_built()
    verifies()


def verifies():
    """pgmahout_slowness stretches these seconds."""
    pgmahout("verify", "--settle", "60", "--deadline", "90")


def domain(name):
    return (CLONE / f".vagrant/machines/{name}/libvirt/id").read_text("utf-8")


def qemu_pid(name):
    return int(next(Path("/run/libvirt/qemu").glob(f"*_{name}.pid")).read_text("utf-8"))


def is_on(name):
    return must("virsh", "domstate", domain(name)) == "running"


def cut_power(name):
    os.kill(qemu_pid(name), signal.SIGKILL)
    assert wait_for(lambda: not is_on(name), 60)


def power_on(name):
    for network in must("virsh", "net-list", "--inactive", "--name").splitlines():
        must("virsh", "net-start", network)
    if not is_on(name):
        must("virsh", "start", domain(name))


def ssh(name, script):
    """The words that run a script as root."""
    access = CLONE / ".vagrant/pgmahout"
    return ["ssh", "-F", "none", "-i", access / "key", "-o", f'UserKnownHostsFile="{access}/known_hosts"',
            "-o", "BatchMode=yes", "-o", "ConnectTimeout=20", "-o", "ServerAliveInterval=20",
            f"vagrant@{ADDRESSES[name]}", "cd / && sudo sh -ec " + shlex.quote(script)]


def on(name, script, stdin=""):
    return must(*ssh(name, script), stdin=stdin)


def await_login(name):
    assert wait_for(lambda: run(*ssh(name, "test ! -e /run/nologin")).returncode == 0, HANGS, 3)


def sql(name, statement, database="postgres"):
    return on(name, f"runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 -d {database}", stdin=statement)


def primary():
    (found,) = [name for name in ADDRESSES if is_on(name) and sql(name, "SELECT pg_is_in_recovery()") == "f"]
    return found
