# Part of pgmahout, under the PostgreSQL License (see LICENSE).
"""Finds foreign files and servers on a node that site.yml would take over, and files that its servers would lack.

The role cluster_state calls this through pgmahout_probe; "pgmahout preflight" sends this file to the node. It changes
nothing and needs Python 3.6 or newer.
"""
import grp
import json
import os
import pwd
import re
import stat
import subprocess
import sys
from typing import Any, Dict, List, NamedTuple, Optional

# Where packages keep a cluster of that major version. Debian's postgresql-common names clusters, EL's have one.
DEBIAN_CLUSTERS = "/etc/postgresql"
DEBIAN_DATA = "/var/lib/postgresql/{0}/{1}"
EL_CONFIGURATION = "/etc/pgmahout/postgresql"  # ours; the packages' own lies in the data directory
EL_DATA = "/var/lib/pgsql/{0}/data"
PROGRAMS = ("/usr/lib/postgresql/{0}/bin", "/usr/pgsql-{0}/bin")
PGPOOL_FILES = ("/etc/pgpool2/pgpool.conf", "/etc/pgpool-II/pgpool.conf")
UCF_SUMS = "/var/lib/ucf/hashfile"
# The certificate that Debian makes for the machine when postgresql-common is installed.
SNAKEOIL = {
    "ssl_cert_file": "/etc/ssl/certs/ssl-cert-snakeoil.pem",
    "ssl_key_file": "/etc/ssl/private/ssl-cert-snakeoil.key",
}
MARK = "endered by pgmahout"
# Where the role adoption backs up an adopted server's files, and its marker for an adoption in progress.
KEPT = "/var/backups/pgmahout"
AT_IT = KEPT + "/{0}-{1}/begun"
# System directories, which are never given to PostgreSQL even if they are empty.
SYSTEM = re.compile(r"/|/(bin|boot|dev|etc|home|lib\w*|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)"
                    r"|/(boot|dev|etc|proc|run|sys|usr)/.*|/var/[^/]+")
FIRST_OBJECT_OF_A_USER = 16384  # FirstNormalObjectId of access/transam.h
READ, WRITE, ENTER = 4, 2, 1


class Account(NamedTuple):
    """PostgreSQL's user, or what is known of it before its package is installed."""

    uid: int
    groups: List[int]
    home: str


class Wanted(NamedTuple):
    """What the inventory says."""

    major: str
    port: int
    data: str
    archive: str
    settings: Dict[str, str]
    instance: str = "main"
    adopt: bool = False
    adopt_standby: bool = False  # another node's server is taken over


def postgres_account() -> Account:
    """The postgres account. Debian's package adds it to the group ssl-cert."""
    try:
        entry = pwd.getpwnam("postgres")
    except KeyError:
        try:
            return Account(-1, [grp.getgrnam("ssl-cert").gr_gid], "")
        except KeyError:
            return Account(-1, [], "")
    return Account(entry.pw_uid, os.getgrouplist("postgres", entry.pw_gid), entry.pw_dir)


def may(account: Account, path: str, rights: int) -> bool:
    """Whether the account has these permissions on an existing path."""
    entry = os.stat(path)
    shift = 6 if entry.st_uid == account.uid else 3 if entry.st_gid in account.groups else 0
    return stat.S_IMODE(entry.st_mode) >> shift & rights == rights


def closed_above(account: Account, path: str) -> str:
    """The first existing parent directory that the account may not enter; empty if there is none."""
    above = ""
    for part in os.path.realpath(path).split("/")[1:]:
        if not os.path.isdir(above or "/"):
            return ""
        if not may(account, above or "/", ENTER):
            return above or "/"
        above = above + "/" + part
    return ""


def text_of(path: str, most: int = 1 << 20) -> str:
    """The file's content; empty if it is unreadable."""
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read(most)
    except OSError:
        return ""


def is_ours(*paths: str) -> bool:
    """Whether pgmahout has written one of the files, or a file of one of the directories."""
    files = [os.path.join(path, name) for path in paths if os.path.isdir(path) for name in sorted(os.listdir(path))]
    return any(MARK in text_of(file, 400) for file in files + list(paths) if os.path.isfile(file))


def is_debian() -> bool:
    return os.path.isdir("/etc/apt")


def is_cluster(directory: str) -> bool:
    return os.path.isfile(os.path.join(directory, "PG_VERSION"))


def parameter(text: str, name: str, default: str) -> str:
    """The last value that a postgresql.conf gives a parameter."""
    found = re.findall(r"^\s*%s(?:\s*=\s*|\s+)(?:'([^'\n]*)'|([^\s#]+))" % name, text, re.MULTILINE)
    return (found[-1][0] or found[-1][1]) if found else default


def run(*argv: str) -> str:
    """The program's standard output; empty if it cannot run or times out."""
    try:
        done = subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                              env=dict(os.environ, LC_ALL="C"), timeout=20, check=False)
    except (OSError, subprocess.TimeoutExpired):
        return ""
    return done.stdout.decode("utf-8", "replace")


def runs(directory: str) -> bool:
    """Whether a server works on that data directory."""
    pid = text_of(os.path.join(directory, "postmaster.pid")).partition("\n")[0].strip()
    return pid.isdigit() and text_of("/proc/%s/comm" % pid).startswith(("postgres", "postmaster"))


def was_used(directory: str, major: str) -> bool:
    """Whether any object was created in that cluster. A running one counts as used: only its last checkpoint is
    known."""
    if runs(directory):
        return True
    for programs in PROGRAMS:
        said = run(programs.format(major) + "/pg_controldata", "-D", directory)
        next_object = re.search(r"NextOID: *(\d+)", said)
        if next_object:
            return int(next_object.group(1)) > FIRST_OBJECT_OF_A_USER
    return True


# Directories

def holds_nothing(path: str, beside: List[str]) -> bool:
    """Whether a directory holds only lost+found, the given paths and their .pgmahout-* siblings."""
    ours = [os.path.basename(known) for known in beside if os.path.dirname(known) == path]
    return all(name == "lost+found" or re.sub(r"\.pgmahout-\w+$", "", name) in ours for name in os.listdir(path))


def can_be_given(path: str, beside: List[str]) -> bool:
    """Whether it is an empty, root-owned, non-system directory. That is usually a new disk meant for the data."""
    return (os.stat(path).st_uid == 0 and not SYSTEM.fullmatch(os.path.realpath(path))
            and holds_nothing(path, beside))


def about_data_directory(wanted: Wanted, account: Account) -> List[str]:
    """Obstacles at the path of a new data directory and above it."""
    data, parent = wanted.data, os.path.dirname(wanted.data)
    below = "Set pgmahout_postgresql_data_directory to %s/%s/data."
    if os.path.islink(data):
        return ["%s is a symbolic link, which a new data directory would replace. %s"
                % (data, below % (os.path.realpath(data), wanted.major))]
    if os.path.ismount(data) or os.path.exists(os.path.join(data, "lost+found")):
        return ["%s is a mount point, so no finished copy of the data can be renamed into its place. %s"
                % (data, below % (data, wanted.major))]
    closed = closed_above(account, data)
    if closed:
        return ["PostgreSQL's user may not enter %s, which is above its data directory %s. Set "
                "pgmahout_postgresql_data_directory to a directory elsewhere, or let others enter that one (chmod o+x)."
                % (closed, data)]
    if os.path.exists(parent) and not os.path.isdir(parent):
        return ["%s, in which the data directory is to be, is not a directory. Set another "
                "pgmahout_postgresql_data_directory." % parent]
    if os.path.isdir(parent) and not may(account, parent, WRITE) and not can_be_given(parent, [data, wanted.archive]):
        return ["%s would have to belong to PostgreSQL, which makes copies of its data beside the data directory %s; "
                "but it is not PostgreSQL's. %s" % (parent, data, below % (data, wanted.major))]
    return []


def about_archive(wanted: Wanted, account: Account) -> List[str]:
    archive = wanted.archive
    below = "Set pgmahout_postgresql_archive_directory to %s/%s/archive." % (os.path.realpath(archive), wanted.major)
    closed = closed_above(account, archive)
    if closed:
        return ["PostgreSQL's user may not enter %s, which is above its archive %s. Set "
                "pgmahout_postgresql_archive_directory to a directory elsewhere, or let others enter that one "
                "(chmod o+x)." % (closed, archive)]
    if os.path.islink(archive) and not os.path.exists(archive):
        return ["%s is a dangling symbolic link. Create %s, or set another "
                "pgmahout_postgresql_archive_directory." % (archive, os.path.realpath(archive))]
    if os.path.exists(archive) and not os.path.isdir(archive):
        return ["%s is not a directory. Set another pgmahout_postgresql_archive_directory." % archive]
    if os.path.isdir(archive) and not may(account, archive, WRITE) and not can_be_given(archive, []):
        return ["%s is to be the archive, but it is not PostgreSQL's and not empty. %s" % (archive, below)]
    return []


def left_alone(wanted: Wanted, account: Account) -> List[str]:
    """The existing directories that keep their owner and mode."""
    found = []
    for path, beside in ((os.path.dirname(wanted.data), [wanted.data, wanted.archive]), (wanted.archive, [])):
        if os.path.isdir(path) and (may(account, path, WRITE) or not can_be_given(path, beside)):
            found.append(path)
    return found


# Servers

def of_another_version(wanted: Wanted) -> List[str]:
    """Other postgresql-common clusters that conflict: an earlier one of ours, or one that uses our port now or at
    boot."""
    found = []
    root = DEBIAN_CLUSTERS
    for major in sorted(os.listdir(root)) if os.path.isdir(root) else []:
        for name in sorted(os.listdir(os.path.join(root, major))):
            place = os.path.join(root, major, name)
            conf = text_of(os.path.join(place, "postgresql.conf"))
            data = parameter(conf, "data_directory", "")
            starts = runs(data) or re.search(r"^\s*auto", text_of(os.path.join(place, "start.conf")), re.MULTILINE)
            if (major, name) == (wanted.major, wanted.instance) or not is_cluster(data):
                continue
            if is_ours(place) and not is_cluster(wanted.data):
                found.append("pgmahout has made a cluster of PostgreSQL %s here, and the inventory wants %s, for which "
                             "a new and empty one would be made. Set pgmahout_postgresql_version back to %s. "
                             "Then pgmahout upgrade changes it."
                             % (major, wanted.major, major))
            elif starts and parameter(conf, "port", "5432") == str(wanted.port):
                found.append("The PostgreSQL cluster %s/%s has the port %d, which ours is to have. Set another "
                             "pgmahout_postgresql_port, or give that one another: pg_conftool %s %s set port NUMBER, "
                             "then restart it." % (major, name, wanted.port, major, name))
    return found


def at_our_port(wanted: Wanted) -> List[str]:
    """A server on our port that no package set up."""
    for pid in re.findall(r'\("(?:postgres|postmaster)",pid=(\d+)', run("ss", "-Hlntp", "sport = :%d" % wanted.port)):
        works_in = "/proc/%s/cwd" % pid
        if os.path.exists(works_in) and not (os.path.exists(wanted.data) and os.path.samefile(works_in, wanted.data)):
            return ["The PostgreSQL whose data are in %s has the port %d, which ours is to have. Set another "
                    "pgmahout_postgresql_port, or stop that one for good." % (os.readlink(works_in), wanted.port)]
    return []


def in_our_place_on_debian(wanted: Wanted) -> List[str]:
    major, name = wanted.major, wanted.instance
    conf = text_of(os.path.join(DEBIAN_CLUSTERS, major, name, "postgresql.conf"))
    data = parameter(conf, "data_directory", DEBIAN_DATA.format(major, name))
    if not conf or not is_cluster(data) or not was_used(data, major):
        return []
    server = "%s %s" % (major, name)
    if wanted.adopt_standby and is_standby(data):
        return ["The standby %s/%s has its data in %s, and all nodes need them in %s. Move them there, or have a new "
                "copy made: pg_dropcluster --stop %s." % (major, name, data, wanted.data, server)]
    return ["The PostgreSQL cluster %s/%s, whose data are in %s, was not made by pgmahout, and the new one would "
            "take its name, its files and its service. To make the cluster from it: pgmahout init DIRECTORY --adopt "
            "HOST. To keep it beside the new one, give it another name and port: pg_ctlcluster %s stop; "
            "pg_renamecluster %s old; pg_conftool %s old set port 5433; pg_ctlcluster %s old start. If nothing in it "
            "is needed: pg_dropcluster --stop %s."
            % (major, name, data, server, server, major, major, server)]


def is_standby(data: str) -> bool:
    return os.path.exists(os.path.join(data, "standby.signal"))


def is_being_adopted(wanted: Wanted, configuration: str) -> bool:
    """Whether the server is to be adopted and is not ours yet, or its adoption was interrupted."""
    is_meant = wanted.adopt or (wanted.adopt_standby and is_standby(wanted.data))
    return is_meant and (not is_ours(configuration) or os.path.exists(AT_IT.format(wanted.major, wanted.instance)))


def command_line(pid: str) -> str:
    return text_of("/proc/%s/cmdline" % pid)


def cannot_be_swapped(data: str, account: Account) -> List[str]:
    """Why a clone could not be renamed into the data directory's place."""
    parent = os.path.dirname(data)
    if os.path.ismount(data) or os.path.islink(data):
        return ["%s is a mount point or a link, so no copy of the data could take its place after a failover. Move the "
                "data into a directory below it first." % data]
    if not may(account, parent, WRITE):
        return ["After a failover a copy of the data takes the place of %s, and PostgreSQL may not write in %s. Give it "
                "that directory (chown postgres %s), or move the data to one of its own." % (data, parent, parent)]
    return []


def about_adopted(wanted: Wanted, configuration: str, account: Account) -> List[str]:
    """How the server to adopt differs from the inventory's description of it."""
    server = "%s/%s" % (wanted.major, wanted.instance)
    if not is_cluster(wanted.data) and not os.path.exists(configuration):
        return []  # a rebuilt machine: the other nodes know whether the cluster lives on there
    if not runs(wanted.data):
        return ["The cluster is to be made from the PostgreSQL %s here, and none runs on %s. Start it, or have pgmahout "
                "init --adopt describe the server that is there." % (server, wanted.data)]
    note = text_of(os.path.join(wanted.data, "postmaster.pid")).split("\n")
    if configuration + "/postgresql.conf" not in command_line(note[0].strip()):
        return ["The PostgreSQL that runs on %s is not the service %s, so it cannot be restarted as that. Start it by "
                "pg_ctlcluster %s %s start." % (wanted.data, server, wanted.major, wanted.instance)]
    if note[3:4] != [str(wanted.port)]:
        return ["The PostgreSQL %s here has the port %s, and the inventory says %d. Set pgmahout_postgresql_port to "
                "that." % (server, "".join(note[3:4]), wanted.port)]
    if wanted.adopt and is_standby(wanted.data):
        return ["The PostgreSQL %s here is a standby, and the cluster is made from a primary. Use the primary's host "
                "for pgmahout_adopt." % server]
    return cannot_be_swapped(wanted.data, account)


def in_our_place_on_el(wanted: Wanted) -> List[str]:
    major = wanted.major
    environment = run("systemctl", "show", "--property=Environment", "postgresql-%s.service" % major)
    named = re.search(r"\bPGDATA=(\S+)", environment)
    data = named.group(1).rstrip("/") if named else EL_DATA.format(major)
    if not is_cluster(data) or is_ours(data) or not was_used(data, major):
        return []
    return ["The PostgreSQL %s whose data are in %s was not made by pgmahout, and the new one would take its service. "
            "Set another pgmahout_postgresql_version and pgmahout_postgresql_port to keep both, or move its data "
            "directory away if nothing in it is needed." % (major, data)]


def moved_data(wanted: Wanted, configuration: str) -> List[str]:
    """Detects a changed data directory in the inventory, which would replace our cluster with a new one."""
    data = parameter(text_of(os.path.join(configuration, "postgresql.conf")), "data_directory", "")
    if not is_cluster(data) or is_cluster(wanted.data):
        return []
    return ["The cluster's data are in %s, and the inventory says %s, where none are. Set "
            "pgmahout_postgresql_data_directory back, or stop the node and move its data there first."
            % (data, wanted.data)]


def is_changed(path: str) -> bool:
    """Whether a package's file was modified. On Debian, ucf manages this file."""
    if is_debian():
        return run("md5sum", path).strip() not in text_of(UCF_SUMS).splitlines()
    return path in run("rpm", "-Vf", path)


def other_files(account: Account) -> List[str]:
    """Files in use that ours would replace."""
    found = []
    for path in PGPOOL_FILES:
        if os.path.isfile(path) and not is_ours(path) and is_changed(path):
            found.append("%s belongs to a Pgpool-II that pgmahout has not set up. Move it away, with its directory, if "
                         "that Pgpool-II is not needed; else use another host." % path)
    passwords = os.path.join(account.home, ".pgpass")
    if account.home and os.path.isfile(passwords) and not is_ours(passwords) and text_of(passwords).strip():
        found.append("%s has passwords that pgmahout would replace by its own. Rename it, and pass the new name to "
                     "the programs that need it in PGPASSFILE." % passwords)
    return found


def old_patroni() -> List[str]:
    """A Patroni that is too old for us. An upgrade could restart a cluster that it runs."""
    said = run("dpkg-query", "-W", "-f", "${db:Status-Status} ${source:Upstream-Version}", "patroni")
    state, _, version = said.partition(" ")
    if state != "installed" or not re.match(r"[0-3]\.", version):
        return []
    return ["Patroni %s is installed, and the stack patroni needs 4.0 or later. Upgrade it, or remove it if nothing "
            "uses it: apt-get remove patroni." % version]


OF_STACK = {"patroni": old_patroni}


# Files that settings name

def is_on(value: str) -> bool:
    return value.strip().lower() in ("on", "true", "tru", "tr", "t", "yes", "ye", "y", "1")


def about_file(name: str, path: str, account: Account) -> Optional[str]:
    """Why the server cannot read the file, or None."""
    closed = closed_above(account, path)
    if not os.path.exists(path):
        return "is not there"
    if closed:
        return "cannot be read by PostgreSQL's user, which may not enter %s" % closed
    if not may(account, path, READ):
        return "cannot be read by PostgreSQL's user"
    entry = os.stat(path)
    if name == "ssl_key_file" and entry.st_mode & (0o037 if entry.st_uid == 0 else 0o077):
        return "may be read by others, which PostgreSQL refuses (chmod 0600, or 0640 where root owns it)"
    return None


def about_named_files(wanted: Wanted, account: Account) -> List[str]:
    settings = wanted.settings
    named = {}
    if is_on(settings.get("ssl", "")):
        named = {"ssl_cert_file": "server.crt", "ssl_key_file": "server.key"}
        named.update((name, path) for name, path in settings.items()
                     if re.fullmatch(r"ssl_\w+_(file|dir)", name) and path)
    if settings.get("krb_server_keyfile"):
        named["krb_server_keyfile"] = re.sub("^FILE:", "", settings["krb_server_keyfile"])
    found = []
    for name, path in sorted(named.items()):
        real = os.path.join(wanted.data, path)
        comes = is_debian() and SNAKEOIL.get(name) == path and account.uid == -1
        why = None if comes else about_file(name, real, account)
        if why:
            found.append("%s is %s, which %s" % (name, real, why))
    if not found:
        return []
    own = (" For testing, Debian has a certificate that no client can check: ssl_cert_file: %s, ssl_key_file: %s."
           % (SNAKEOIL["ssl_cert_file"], SNAKEOIL["ssl_key_file"]))
    return ["By pgmahout_postgresql_settings %s. A server does not restart if an SSL file is missing. Copy the "
            "files to every node first, or leave these settings out.%s"
            % ("; ".join(found), own if is_debian() else "")]


def look(question: Dict[str, Any]) -> Dict[str, Any]:
    """Returns the obstacles (each with a remedy), the directories that keep owner and mode, and whether the existing
    server is being adopted."""
    wanted = Wanted(str(question["version"]).partition(".")[0], int(question["port"]), question["data_directory"],
                    question["archive_directory"],
                    {key.lower(): str(value) for key, value in question["settings"].items()},
                    question.get("instance", "main"), bool(question.get("adopt")), bool(question.get("adopt_standby")))
    account = postgres_account()
    configuration = os.path.join(DEBIAN_CLUSTERS, wanted.major, wanted.instance) if is_debian() else EL_CONFIGURATION
    adopting = is_being_adopted(wanted, configuration)
    if adopting:
        obstacles = about_adopted(wanted, configuration, account) + of_another_version(wanted)
        obstacles = (obstacles or at_our_port(wanted)) + other_files(account)
    elif is_ours(configuration):
        obstacles = moved_data(wanted, configuration)
    else:
        obstacles = in_our_place_on_debian(wanted) if is_debian() else in_our_place_on_el(wanted)
        obstacles += of_another_version(wanted)
        obstacles = (obstacles or at_our_port(wanted)) + other_files(account)
    if not is_cluster(wanted.data):
        obstacles += about_data_directory(wanted, account)
    obstacles += about_archive(wanted, account) + about_named_files(wanted, account)
    obstacles += OF_STACK.get(question.get("stack", ""), list)()
    return {"obstacles": obstacles, "left_alone": left_alone(wanted, account),
            "adopting": adopting and is_cluster(wanted.data)}


if __name__ == "__main__":
    for obstacle in look(json.loads(sys.argv[1]))["obstacles"]:
        print("obstacle=" + obstacle.replace("\n", " "))
    print("obstacles=known")
