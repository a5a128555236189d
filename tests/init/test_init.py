"""Tests of `pgmahout init`: what it writes is read by the real Ansible, ansible-vault and linters.

Each test makes inventories in a directory of its own. One mounts a small file system, so it needs root.
"""

import json
import os
import pathlib
import pty
import re
import select
import signal
import stat
import subprocess
import tempfile
import time

import jsonschema
import pytest

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
SCHEMA = json.loads((ROOT / "docs/schemas/init.json").read_text(encoding="utf-8"))
NODES = {"postgres1": "10.0.0.181", "postgres2": "10.0.0.182", "postgres3": "10.0.0.183"}
NODES_TEXT = ",".join(f"{name}={address}" for name, address in NODES.items())
NEEDED = ["--nodes", NODES_TEXT, "--vip", "10.0.0.180"]
SECRETS = ("pgmahout_postgres_password", "pgmahout_replication_password", "pgmahout_pgpool_password",
           "pgmahout_watchdog_key", "pgmahout_password_key", "vault_app_password")
# docs/troubleshooting.md
OK, USAGE, INVALID, REFUSED, FAILED, INCOMPLETE, INTERRUPTED = 0, 2, 3, 4, 5, 6, 8
TIME_LIMIT = 60
# init calls the nodes, whose addresses must lead nowhere.
pytestmark = pytest.mark.apart


class Place:
    """A directory of a case, and the commands that are run in it."""

    def __init__(self, pgmahout, path):
        self.pgmahout = pgmahout
        self.path = pathlib.Path(path)
        configuration = self.path.parent / "ansible.cfg"
        configuration.touch()
        # Nothing of the user's own Ansible configuration takes part.
        keep = {key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE_")}
        self.environment = keep | {"ANSIBLE_CONFIG": str(configuration), "LC_ALL": "C.UTF-8"}

    def run(self, *command, code=OK):
        """The finished command, which must have ended with that code."""
        done = subprocess.run([str(word) for word in command], capture_output=True, text=True,
                              cwd=self.path, env=self.environment, stdin=subprocess.DEVNULL,
                              timeout=TIME_LIMIT, check=False)
        expect(done.returncode == code,
               f"{command[:3]} ended with {done.returncode}, not {code}: {done.stdout}{done.stderr}")
        return done

    def init(self, directory, *options, code=OK):
        return self.run(self.pgmahout, "init", directory, *options, code=code)

    def hosts(self, directory, password):
        """The variables of every host, as Ansible itself reads them."""
        listed = json.loads(self.run("ansible-inventory", "-i", directory, "--list",
                                     "--vault-password-file", password).stdout)
        return listed["_meta"]["hostvars"], listed["postgres"]["hosts"]

    def secrets(self, directory, password):
        """The lines `key: "value"` of the vault, as ansible-vault shows them."""
        shown = self.run("ansible-vault", "view", "--vault-password-file", password,
                         f"{directory}/group_vars/postgres/vault").stdout
        return dict(re.findall(r'^(\w+): "([^"]+)"$', shown, re.MULTILINE))

    def left(self):
        return sorted(entry.name for entry in self.path.iterdir())


@pytest.fixture
def place(pgmahout, here):
    (here / "place").mkdir()
    return Place(pgmahout, here / "place")


def expect(condition, what):
    assert condition, what


def mode_of(path):
    return stat.S_IMODE(path.stat().st_mode)


def test_options_only(place):
    """Ansible reads what was asked for."""
    place.init("mine", *NEEDED, "--cluster-name", "shop", "--pg-version", "16", "--profile", "safe",
               "--ssh-user", "ops", "--synchronous", "off")
    found, names = place.hosts("mine", "mine/.vault-password")
    expect(names == list(NODES), f"hosts {names}")
    for number, (name, address) in enumerate(NODES.items()):
        host = found[name]
        wanted = {"ansible_host": address, "pgmahout_node_id": number, "ansible_user": "ops",
                  "pgmahout_vip": "10.0.0.180", "pgmahout_network": "10.0.0.0/24",
                  "pgmahout_cluster_name": "shop", "pgmahout_postgresql_version": 16,
                  "pgmahout_failover_profile": "safe", "pgmahout_synchronous": "off",
                  "pgmahout_durability": "preferred"}
        for key, value in wanted.items():
            expect(host.get(key) == value, f"{name}.{key} is {host.get(key)!r}, not {value!r}")
        expect((host.get("pgmahout_role") == "primary") == (number == 0), f"role of {name}")
        for key in SECRETS:
            expect(re.fullmatch("[A-Za-z0-9]{32}", host.get(key, "")), f"{name}.{key} is no secret")


def test_a_second_site_shares_the_secrets_and_is_named_by_the_first(place):
    south = ["--nodes", NODES_TEXT.replace("10.0.0.", "10.0.1."), "--vip", "10.0.1.180", "--follows", "north"]
    place.init("north", *NEEDED, "--stack", "patroni", "--pg-version", "17")
    for other in (("--pg-version", "16"), ("--stack", "pgpool")):
        assert "must have the first one's" in place.init("south", *south, *other, code=USAGE).stderr
    rules = [{"type": "host", "database": "all", "user": "intern", "address": "all", "method": "reject"}]
    (place.path / "north/group_vars/postgres/rules.yml").write_text(json.dumps({"pgmahout_postgresql_hba": rules}))
    place.init("south", *south)
    assert place.hosts("south", "north/.vault-password")[0]["postgres1"]["pgmahout_postgresql_hba"] == rules
    assert place.hosts("south", "north/.vault-password")[0]["postgres1"]["pgmahout_stack"] == "patroni"
    password = "north/.vault-password"
    assert place.secrets("south", password) == place.secrets("north", password)
    assert place.hosts("south", password)[0]["postgres1"]["pgmahout_follows"] == "10.0.0.181, 10.0.0.182, 10.0.0.183"
    assert place.hosts("north", password)[0]["postgres1"]["pgmahout_followed_by"] == "10.0.1.181, 10.0.1.182, 10.0.1.183"
    assert "has another site already" in place.init("third", *south, code=REFUSED).stderr
    assert place.left() == ["north", "south"]


def test_suggestions(place):
    """Omitted options leave the settings to their defaults."""
    place.init("mine", *NEEDED)
    host = place.hosts("mine", "mine/.vault-password")[0]["postgres2"]
    assert not {"pgmahout_postgresql_version", "pgmahout_failover_profile", "pgmahout_synchronous"} & set(host)
    assert (host["pgmahout_cluster_name"], host["ansible_user"]) == ("pgmahout", "root")


def test_asynchronous_clusters_are_patient(place):
    def described(*more):
        return json.loads(place.run(place.pgmahout, "inventory", "-i", "mine", *more).stdout)

    place.init("mine", *NEEDED, "--synchronous", "off")
    assert described() == described("-e", "pgmahout_failover_profile=balanced")


def test_other_entrances(place):
    """The networks are those of the nodes."""
    nodes = ("--nodes", "a=10.0.0.1,b=10.0.1.2,c=10.0.1.3")
    (place.path / "move").write_text("#!/bin/sh\n", encoding="utf-8")
    for name, words, address in (("list", ("--vip", "none"), ""),
                                 ("hook", ("--entry-address", "db.example.com", "--entry-hook", "move"), "db.example.com")):
        place.init(name, *nodes, *words)
        cluster = json.loads(place.run(place.pgmahout, "inventory", "-i", name).stdout)
        assert (cluster["vip"], cluster["network"], cluster["other_networks"]) == ("", "10.0.0.0/24", ["10.0.1.0/24"])
        assert cluster["entrance"]["address"] == address and "pooler" in cluster
    assert cluster["entrance"]["hook"] == str(place.path / "move")
    refused = place.run(place.pgmahout, "init", "both", *NEEDED, "--entry-address", "db.example.com", code=3)
    assert "cannot be combined" in refused.stderr


def test_silent_hosts(place):
    """The version is left to the hosts' system, and not guessed."""
    assert not re.search(r"PostgreSQL \d", place.init("mine", *NEEDED).stdout)


def test_enterprise_linux(place):
    assert "EL 9 is experimental" in place.init("mine", *NEEDED, "--system", "el9").stderr


@pytest.mark.parametrize("network, banner, key, version", ((1, "yes", False, 15), (2, "no", True, 15), (3, "no", False, 17)))
def test_hosts_tell_their_system(place, network, banner, key, version):
    """This machine's sshd is Debian 12's. A hardened one hides that from those who cannot log in."""
    address, home = f"10.7.{network}.1", place.path / "home"
    home.mkdir()
    pathlib.Path("/run/sshd").mkdir(exist_ok=True)
    place.run("ip", "address", "add", address, "dev", "lo")
    place.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", home / "key")
    (home / ".ssh").mkdir()
    if key:
        (home / ".ssh/known_hosts").write_text(f"{address} {(home / 'key.pub').read_text()}")
        place.run("cp", home / "key", home / ".ssh/id_ed25519")
    options = (f"ListenAddress={address}", f"DebianBanner={banner}", f"AuthorizedKeysFile={home}/key.pub", "StrictModes=no",
               "PidFile=none", "UsePAM=yes")
    words = ["/usr/sbin/sshd", "-De", "-f", "/dev/null", "-h", home / "key", *(f"-o{each}" for each in options)]
    with subprocess.Popen(words, stderr=subprocess.PIPE, text=True) as sshd:
        try:
            assert "listening" in sshd.stderr.readline()
            made = place.run("unshare", "--mount", "sh", "-c", 'mount --bind "$0" ~root && exec "$@"', home, place.pgmahout,
                             "init", "mine", "--json", "--vip", f"10.7.{network}.9",
                             "--nodes", f"a={address},b=10.7.{network}.2,c=10.7.{network}.3")
        finally:
            sshd.terminate()
    assert json.loads(made.stdout)["postgresql_version"] == version


def test_patroni(place):
    """The other stack gets none of Pgpool-II's settings, which it would refuse."""
    place.init("mine", *NEEDED, "--stack", "patroni")
    cluster = json.loads(place.run(place.pgmahout, "inventory", "-i", "mine").stdout)
    expect("patroni" in cluster, f"{sorted(cluster)}")


def test_witness(place):
    """It comes last, wherever it was named, so the first server is the primary."""
    place.init("mine", *NEEDED, "--witness", "postgres1")
    nodes = json.loads(place.run(place.pgmahout, "inventory", "-i", "mine").stdout)["nodes"]
    found = [(node["name"], node["initial_primary"], node.get("witness", False)) for node in nodes]
    expect(found == [("postgres2", True, False), ("postgres3", False, False), ("postgres1", False, True)], f"{found}")
    said = place.init("other", *NEEDED, "--witness", "small", code=INVALID).stderr
    expect("--witness: small is not one of the nodes" in said, said)


def test_ansible_vault(place):
    """The real ansible-vault opens it with the right password, and with no other."""
    place.init("mine", *NEEDED)
    found = place.secrets("mine", "mine/.vault-password")
    expect(set(found) == set(SECRETS), f"the vault holds {sorted(found)}")
    expect(len(set(found.values())) == len(SECRETS), "two secrets are the same")
    (place.path / "wrong").write_text("wrong\n", encoding="utf-8")
    place.run("ansible-vault", "view", "--vault-password-file", "wrong",
              "mine/group_vars/postgres/vault", code=1)
    place.init("other", *NEEDED)
    other = place.secrets("other", "other/.vault-password")
    expect(not set(found.values()) & set(other.values()), "two inventories share a secret")


def test_own_vault_password(place):
    """A password that is there already is used, and stays where it is; a pipe will do."""
    (place.path / "key").write_text("my own\n", encoding="utf-8")
    done = place.init("mine", *NEEDED, "--vault-password-file", "key", "--json")
    made = json.loads(done.stdout)
    expect(made["vault_password_file"] == str(place.path / "key"), f"{made}")
    expect(not made["vault_password_is_new"], "it is not new")
    expect(set(place.secrets("mine", "key")) == set(SECRETS), "the vault does not open")
    for name in (".vault-password", ".gitignore"):
        expect(not (place.path / "mine" / name).exists(), f"{name} was made")
    place.run("bash", "-c", '"$0" init piped "${@:1}" --vault-password-file <(echo my own)',
              place.pgmahout, *NEEDED)
    expect(set(place.secrets("piped", "key")) == set(SECRETS), "the vault does not open")


def test_bad_vault_password(place):
    """A password's file that is missing, empty or a script is refused before anything is made."""
    (place.path / "empty").write_text(" \n", encoding="utf-8")
    (place.path / "script").write_text("#!/bin/sh\necho a\n", encoding="utf-8")
    for name in ("none", "empty", "script"):
        place.init("mine", *NEEDED, "--vault-password-file", name, code=INVALID)
    expect(place.left() == ["empty", "script"], f"left: {place.left()}")


def test_new_passwords(place):
    """Only the requested passwords are renewed. A password that another file overrides is refused."""
    vault = place.path / "mine/group_vars/postgres/vault"

    def renewed(*options):
        before = place.secrets("mine", "mine/.vault-password")
        told = place.run(place.pgmahout, "passwords", "--new", "-i", "mine", *options).stdout
        after = place.secrets("mine", "mine/.vault-password")
        expect(before.keys() == after.keys(), f"the vault has {sorted(after)}")
        expect(not any(secret in told for secret in after.values()), "a password is printed")
        return {name for name in before if before[name] != after[name]}

    place.init("mine", *NEEDED)
    expect(renewed() == set(SECRETS[:3]), "other passwords became new")
    expect(renewed("--users", "--watchdog") == {*SECRETS} - {"pgmahout_password_key"}, "not all became new")
    (vault.parent / "zz.yml").write_text("---\npgmahout_pgpool_password: said-elsewhere-1\n", encoding="utf-8")
    kept = vault.read_bytes()
    earlier = (vault.parent / ".vault.before").read_bytes()
    refused = place.run(place.pgmahout, "passwords", "--new", "-i", "mine", code=REFUSED).stderr
    expect("pgmahout_pgpool_password" in refused, f"it does not say what is in the way: {refused}")
    expect(vault.read_bytes() == kept, "the vault was changed nevertheless")
    expect((vault.parent / ".vault.before").read_bytes() == earlier, "the copy of the earlier vault is lost")


def test_linters(place):
    """The linters find nothing, by the rules of this repository."""
    place.init("mine", *NEEDED)
    place.run("yamllint", "--strict", "-c", ROOT / ".yamllint", "mine")
    place.run("yamllint", "--strict", "mine")
    place.run("ansible-lint", "--offline", "--strict", "-c", ROOT / ".ansible-lint", "mine")


def test_own_commands(place):
    """What is printed as the next commands works as it stands, in a directory with blanks too."""
    directory = "my own inventory's"
    commands = json.loads(place.init(directory, *NEEDED, "--json").stdout)["next"]
    expect(len(commands) == 4 and commands[2].startswith("pgmahout bootstrap -i '"), f"{commands}")
    inventory = commands[1].replace("pgmahout", f"'{place.pgmahout}'", 1)
    done = place.run("sh", "-c", f"{commands[0]} && {inventory}")
    expect(json.loads(done.stdout)["vip"] == "10.0.0.180", done.stdout)


def test_not_empty(place):
    """Existing files are never overwritten, and the current directory is never replaced."""
    said = place.init(".", *NEEDED, code=REFUSED).stderr
    expect("is the directory that you are in" in said, said)
    full, file, empty = (place.path / name for name in ("full", "file", "empty"))
    full.mkdir()
    (full / ".hidden").write_text("theirs", encoding="utf-8")
    file.write_text("theirs", encoding="utf-8")
    empty.mkdir(mode=0o750)
    for name in ("full", "file"):
        done = place.init(name, *NEEDED, code=REFUSED)
        expect(done.stdout == "", done.stdout)
    expect(os.listdir(full) == [".hidden"], "something was written")
    expect(file.read_text(encoding="utf-8") == "theirs", "it was overwritten")
    place.init("empty", *NEEDED)
    expect(mode_of(empty) == 0o750, f"mode {mode_of(empty):o}")
    place.init("empty", *NEEDED, code=REFUSED)
    expect(place.left() == ["empty", "file", "full"], f"left: {place.left()}")


def test_invalid(place):
    """An invalid value is reported under its option, and nothing is left behind."""
    cases = [
        (["--nodes", NODES_TEXT, "--vip", "10.0.0.182"], "--vip: 10.0.0.182 is the address of"),
        (["--nodes", NODES_TEXT, "--vip", "10.0.0"], "--vip: must be"),
        (["--nodes", NODES_TEXT, "--vip", "10.0.0.255"], "--vip: 10.0.0.255 is the network's own"),
        (["--nodes", NODES_TEXT, "--vip", "10.0.1.180"], "--nodes: 10.0.0.181 is not in"),
        ([*NEEDED, "--network", "10.0.1.0/24"], "--network: 10.0.0.181 (postgres1) is not in"),
        ([*NEEDED, "--network", "10.0.0.7/24"], "--network: must be"),
        (["--nodes", "a=10.0.0.1,b=10.0.0.1", "--vip", "10.0.0.9"], "address of a and of b"),
        (["--nodes", "a=10.0.0.1,a=10.0.0.2", "--vip", "10.0.0.9"], "two nodes named a"),
        (["--nodes", "a=10.0.0.1,b!=10.0.0.2", "--vip", "10.0.0.9"], "not a valid host name"),
        (["--nodes", "a=10.0.0.1,A=10.0.0.2", "--vip", "10.0.0.9"], "share the replication slot a"),
        (["--nodes", "a=10.0.0.1", "--vip", "10.0.0.9"], "2 to 15 nodes"),
        ([*NEEDED, "--pg-version", "12"], "--pg-version: must be one of"),
        ([*NEEDED, "--profile", "slow"], "--profile: must be one of"),
        ([*NEEDED, "--synchronous", "on"], "--synchronous: must be one of"),
        ([*NEEDED, "--cluster-name", "a b"], "--cluster-name: must be"),
        ([*NEEDED, "--ssh-user", "{{ x }}"], "--ssh-user: must be"),
    ]
    for options, words in cases:
        done = place.init("mine", *options, code=INVALID)
        expect(words in done.stderr, f"{options}: no {words!r} in {done.stderr!r}")
        expect("pgmahout-init" not in done.stderr, f"a temporary name is told: {done.stderr!r}")
        expect(place.left() == [], f"{options}: left {place.left()}")


def test_usage(place):
    """Without a terminal there are no questions: missing options are named, with an example."""
    done = place.init("mine", code=USAGE)
    for words in ("--nodes is missing", "--vip is missing", "for instance: --vip 10.0.0.180"):
        expect(words in done.stderr, f"no {words!r} in {done.stderr!r}")
    expect("--network" not in done.stderr, done.stderr)
    place.init("mine", "--nodes", NODES_TEXT, code=USAGE)
    place.init("a,b", *NEEDED, code=USAGE)
    place.run(place.pgmahout, "init", code=USAGE)
    place.init("no/such/mine", *NEEDED, code=FAILED)
    expect(place.left() == [], f"left: {place.left()}")


def test_two_nodes(place):
    """A warning is printed and does not stop the command."""
    nodes = "a=10.0.0.1,b=10.0.0.2"
    done = place.init("mine", "--nodes", nodes, "--vip", "10.0.0.9", "--system", "debian12", "--json")
    warnings = json.loads(done.stdout)["warnings"]
    expect(len(warnings) == 1 and warnings[0].startswith("mine/hosts.yml:"), f"{warnings}")
    expect("with two nodes" in done.stderr, done.stderr)


def test_odd_names(place):
    """Names and addresses that YAML could take for something else arrive as they are."""
    nodes = {"yes": "10:20:30:40:50:51:52:53", "Null": "10:20:30:40::7"}
    place.init("mine", "--nodes", ",".join(f"{k}={v}" for k, v in nodes.items()),
               "--vip", "10:20:30:40::9", "--cluster-name", "1e3")
    found, names = place.hosts("mine", "mine/.vault-password")
    expect(names == list(nodes), f"{names}")
    for name, address in nodes.items():
        expect(found[name]["ansible_host"] == address, f"{found[name]['ansible_host']}")
        expect(found[name]["pgmahout_cluster_name"] == "1e3", "name of the cluster")


class Dialogue:
    """The command at a terminal: stdin and stderr are one, stdout is a file."""

    def __init__(self, place, *words):
        self.main, other = pty.openpty()
        self.output = tempfile.TemporaryFile(mode="w+")
        self.process = subprocess.Popen([str(word) for word in words], stdin=other, stderr=other,
                                        stdout=self.output, cwd=place.path, env=place.environment,
                                        start_new_session=True)
        os.close(other)
        self.shown = ""

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait()
        os.close(self.main)
        self.output.close()

    def read_until(self, words):
        """What was shown since the last answer, when it ends with these words."""
        end = time.monotonic() + TIME_LIMIT
        while not self.shown.endswith(words):
            expect(time.monotonic() < end, f"waited for {words!r}: {self.shown!r}")
            if select.select([self.main], [], [], 0.1)[0]:
                self.shown += os.read(self.main, 4096).decode().replace("\r\n", "\n")
        return self.shown

    def answer(self, words, text):
        """What was shown before; its echo comes with what is shown next, at once or in pieces."""
        shown = self.read_until(words)
        self.shown = ""
        os.write(self.main, text.encode() + b"\n")
        return shown

    def code(self):
        code = self.process.wait(TIME_LIMIT)
        self.output.seek(0)
        return code, self.output.read()


def test_questions(place):
    """An invalid answer repeats the question; the result is the only output."""
    with Dialogue(place, place.pgmahout, "init", "mine", "--json") as person:
        person.answer("Name of the cluster [pgmahout]: ", "shop")
        person.answer("postgres3=10.0.0.183: ", "postgres1")
        again = person.answer("postgres3=10.0.0.183: ", NODES_TEXT)
        expect('"postgres1" is not NAME=ADDRESS' in again, again)
        person.answer("10.0.0.180: ", "10.0.0.181")
        again = person.answer("10.0.0.180: ", "10.0.0.180")
        expect("is the address of postgres1" in again, again)
        person.answer("[10.0.0.0/24]: ", "")
        person.answer("[17]: ", "9")
        expect("must be one of 13" in person.answer("[17]: ", "15"), "no reason")
        person.answer("fast, balanced or safe [fast]: ", "")
        code, output = person.code()
    expect(code == OK, f"it ended with {code}")
    made = json.loads(output)
    expect((made["cluster_name"], made["postgresql_version"], made["network"])
           == ("shop", 15, "10.0.0.0/24"), output)
    host = place.hosts("mine", "mine/.vault-password")[0]["postgres3"]
    expect(host["pgmahout_postgresql_version"] == 15, f"{host}")


def test_questions_ended(place):
    """Aborting the questions leaves nothing behind. An obstacle is reported before the first question."""
    for end in ("signal", "end of input"):
        with Dialogue(place, place.pgmahout, "init", "mine", "--vip", "10.0.0.180") as person:
            person.answer("[pgmahout]: ", "shop")
            person.read_until("postgres3=10.0.0.183: ")
            if end == "signal":
                person.process.send_signal(signal.SIGINT)
            else:
                os.write(person.main, b"\x04")
            code, output = person.code()
        expect((code, output) == (INTERRUPTED, ""), f"{end}: {code} {output!r}")
        expect(place.left() == [], f"{end}: left {place.left()}")
    (place.path / "file").touch()
    with Dialogue(place, place.pgmahout, "init", "file") as person:
        expect(person.code()[0] == REFUSED, "it asked")


def test_schema(place):
    """The schema is valid, and the document conforms to it."""
    validator = jsonschema.Draft202012Validator(
        SCHEMA, format_checker=jsonschema.FormatChecker())
    validator.check_schema(SCHEMA)
    made = json.loads(place.init("mine", *NEEDED, "--json").stdout)
    validator.validate(made)
    found = sorted(str(path.relative_to(place.path / "mine"))
                   for path in (place.path / "mine").rglob("*") if path.is_file())
    expect(sorted(made["files"]) == found, f"{made['files']} but there are {found}")
    expect(made["nodes"] == [{"name": name, "address": address,
                              "role": "primary" if name == "postgres1" else "standby"}
                             for name, address in NODES.items()], f"{made['nodes']}")
    for wrong in ({"vip": "none"}, {"password": "x"}, {"nodes": []}):
        expect(not validator.is_valid(made | wrong), f"the schema allows {wrong}")


def test_no_secret(place):
    """No secret is printed, or in a file that others may read."""
    done = [place.init("mine", *NEEDED), place.init("mine", *NEEDED, code=REFUSED),
            place.init("second", *NEEDED, "--vault-password-file", "mine/.vault-password", "--json")]
    key = place.path / "mine/.vault-password"
    secrets = [*place.secrets("mine", key).values(), *place.secrets("second", key).values(),
               key.read_text(encoding="utf-8").strip()]
    expect(len(secrets) == 2 * len(SECRETS) + 1, "not all secrets are known")
    texts = [run.stdout + run.stderr for run in done]
    texts += [path.read_text(encoding="utf-8") for path in place.path.rglob("*")
              if path.is_file() and path != key]
    for text in texts:
        expect(not any(secret in text for secret in secrets), f"a secret is in: {text[:80]!r}")


def test_modes(place):
    """Vault and password are for the owner only, whatever the umask; the rest follows it."""
    for umask, file_mode, directory_mode in (("022", 0o644, 0o755), ("000", 0o666, 0o777),
                                             ("077", 0o600, 0o700)):
        name = f"umask{umask}"
        place.run("sh", "-c", f'umask {umask} && exec "$0" init "$@"', place.pgmahout, name, *NEEDED)
        made = place.path / name
        for path in (made / ".vault-password", made / "group_vars/postgres/vault"):
            expect(mode_of(path) == 0o600, f"{path}: {mode_of(path):o}")
        for path in (made / "hosts.yml", made / ".gitignore"):
            expect(mode_of(path) == file_mode, f"{path}: {mode_of(path):o}")
        for path in (made, made / "group_vars/postgres"):
            expect(mode_of(path) == directory_mode, f"{path}: {mode_of(path):o}")


def test_git(place):
    """git leaves the vault's password out."""
    place.run("git", "init", "-q", ".")
    place.init("mine", *NEEDED)
    seen = place.run("git", "status", "--porcelain", "--untracked-files=all").stdout
    expect("mine/hosts.yml" in seen and "mine/group_vars/postgres/vault" in seen, seen)
    expect(".vault-password" not in seen, seen)


def test_full_disk(place):
    """A disk that fills up on the way leaves nothing; so does one without a single free inode."""
    script = ('mount -t tmpfs -o "$1" tmpfs disk && cd disk && { "$0" init mine "${@:2}"; code=$?; '
              "ls -A; exit $code; }")
    (place.path / "disk").mkdir()
    for size in ("size=16k", "size=4k", "size=1m,nr_inodes=2", "size=1m,nr_inodes=7"):
        done = place.run("unshare", "--mount", "bash", "-c", script, place.pgmahout, size, *NEEDED,
                         code=FAILED)
        expect(done.stdout == "", f"{size}: left {done.stdout}")
        expect("No space left" in done.stderr, f"{size}: {done.stderr}")
    done = place.run("unshare", "--mount", "bash", "-c", script, place.pgmahout, "size=1m", *NEEDED)
    expect(done.stdout.endswith("mine\n"), "it does not work with room either")


def test_output_that_cannot_be_written(place):
    """The inventory is created, and the exit code reports the failed output."""
    for options in ([], ["--json"]):
        name = f"mine{len(options)}"
        done = place.run("sh", "-c", 'exec "$0" init "$@" >/dev/full', place.pgmahout, name, *NEEDED,
                         *options, code=INCOMPLETE)
        expect("the inventory was created, but writing to standard output" in done.stderr, done.stderr)
        expect((place.path / name / "hosts.yml").exists(), "it is not made")
