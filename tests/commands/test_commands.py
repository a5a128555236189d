"""Messages and exit codes of pgmahout commands that cannot or must not do what was asked.

No node answers here, or stand-ins do (standins.py); tests/lab covers real nodes.
"""
import json
import os
import re
import resource
import shutil
import signal
import subprocess
import time
from pathlib import Path

import pytest

from person import Person, expect_end, run
from standins import DUMP_LINE, Cluster, inventory_of

ROOT = Path(__file__).resolve().parent.parent.parent
OK, NOT_WELL, USAGE, INVALID, REFUSED, FAILED, NO_ANSWER, INTERRUPTED = 0, 1, 2, 3, 4, 5, 7, 8
INCOMPLETE, INTERNAL = 6, 70
NOBODY = 65534
UNKNOWN = 3  # Nagios plugin exit code
INVENTORY = inventory_of()
HERE, NOWHERE, NONE = "the inventory", "an inventory that is not there", "no inventory"
# Its hosts refuse every connection, at once and on every machine.
CLOSED = "an inventory of closed doors"
SITE = ("--playbook", str(ROOT / "site.yml"))
COMPARED = ("--compare", "/nowhere/a", "--compare", "/nowhere/b")
REPORT = str(ROOT / "tests/schemas/drill/whole.json")
LATER = "2099-01-01T00:00"
FINGERPRINT = ("--fingerprint", "n1=SHA256:" + "a" * 43)

# Invalid lines that hold a secret, and the commands that read them before contacting any host.
SECRET_LINES = (
    "pgmahout_pcp_password: Ab{{aBcDeFgHiJkL}",
    "pgmahout_pcp_password: !aBcDeFgHiJkL",
    "pgmahout_pcp_password=aBcDeFgHiJkL:",
    "pgmahout_vip: \"{{ x | default('aBcDeFgHiJkL') }}\"",
    "pgmahout_users: [{name: app, password: x,aBcDeFgHiJkL}]",
)
READERS = (("inventory",), ("render", "--json"), ("status",), ("preflight",), ("verify",), ("bootstrap", "--yes"))

# The command, which inventory it gets, its exit code, and what it says.
CASES = (
    (("status",), NONE, USAGE, "not a cluster node"),
    (("history",), NONE, USAGE, "not a cluster node"),
    (("switchover", "--yes"), NONE, USAGE, "not a cluster node"),
    (("status",), NOWHERE, INVALID, "nowhere"),
    (("pause", "--yes"), NOWHERE, INVALID, "nowhere"),
    (("status",), HERE, NO_ANSWER, "n3: it does not report its state"),
    (("status", "--nagios"), HERE, UNKNOWN, "PGMAHOUT UNKNOWN - n1"),
    (("status", "--nagios"), NONE, UNKNOWN, "PGMAHOUT UNKNOWN - this machine is not a cluster node"),
    (("status", "--nagios"), NOWHERE, UNKNOWN, "PGMAHOUT UNKNOWN - "),
    (("status", "--prometheus"), HERE, OK, 'pgmahout_node_answers{cluster="pgmahout",node="n1"} 0'),
    (("status", "--json", "--nagios"), HERE, USAGE, "form"),
    (("status", "--connect"), CLOSED, OK, "jdbc:postgresql://"),
    (("status", "--connect", "--json"), HERE, USAGE, "form"),
    (("status", "--watch", "0"), HERE, USAGE, "--watch"),
    (("status", "--deadline", "none"), HERE, USAGE, "--deadline"),
    (("diagnose",), HERE, USAGE, "--all"),
    (("diagnose", "n1", "--all"), HERE, USAGE, "--all"),
    (("diagnose", "--all"), NONE, USAGE, "not a cluster node"),
    (("diagnose", "--all"), NOWHERE, INVALID, "nowhere"),
    (("diagnose", "n9"), HERE, REFUSED, "the cluster has no node n9"),
    (("diagnose", "--all", "--bundle", "/dev/null"), HERE, REFUSED, "already exists"),
    (("diagnose", "--all"), HERE, NO_ANSWER, "no node answers"),
    (("checks",), NONE, OK, "`replication.password`"),
    (("completion", "tcsh"), NONE, USAGE, "tcsh"),
    (("completion", "nodes"), NOWHERE, OK, ""),
    (("completion", "nodes"), HERE, OK, "n1\nn2\nn3\n"),
    (("switchover", "--yes"), HERE, REFUSED, "n1, n2 and n3 do not answer"),
    (("update", "--yes"), NONE, USAGE, "name the inventory with -i"),
    (("update", "--package", "/none.deb"), HERE, USAGE, "/none.deb"),
    (("upgrade", "--to", "17"), NONE, USAGE, "name the inventory with -i"),
    (("upgrade", "onwards"), HERE, USAGE, "onwards"),
    (("upgrade", "--to", "99"), HERE, INVALID, "pgmahout_postgresql_version"),
    (("upgrade", "--to", "17", "--data-directory", "here"), HERE, INVALID, "absolute path"),
    (("upgrade", "check", "--to", "17"), HERE, REFUSED, "every node answers, and can take part"),
    (("update", "--check"), HERE, REFUSED, "every machine reports its packages"),
    (("switchover", "--to", "n9", "--yes"), HERE, REFUSED, "the cluster has no such node"),
    (("switchover", "--at", "25:00", "--yes"), HERE, USAGE, '"25:00" is not a valid time'),
    (("switchover", "--at", LATER, "--yes"), HERE, REFUSED, "n1, n2 and n3 do not answer"),
    (("switchover", "--at", "2001-01-01T00:00", "--yes"), HERE, USAGE, "is in the past"),
    (("failover", "--yes"), HERE, REFUSED, "the lost primary is known"),
    (("rejoin", "n9", "--yes"), HERE, REFUSED, "n9 is a node of the cluster"),
    (("rejoin", "--yes"), HERE, USAGE, "node"),
    (("clone", "n9", "--yes"), HERE, USAGE, "there is no node n9"),
    (("clone", "n2", "--yes"), HERE, REFUSED, "the primary is known"),
    (("clone", "n2", "--max-rate", "fast"), HERE, USAGE, "--max-rate"),
    (("move",), NONE, USAGE, "name the inventory with -i"),
    (("move", "--replica-is-gone"), HERE, USAGE, "--undo"),
    (("move", "--yes"), HERE, REFUSED, "every node answers"),
    (("move", "--undo", "--yes"), HERE, REFUSED, "every node answers"),
    (("fence", "n9", "--yes"), HERE, REFUSED, "n9 is a node of the cluster"),
    (("unfence", "n1", "--yes"), HERE, REFUSED, "n1 does not answer"),
    (("attach", "n1", "--yes"), HERE, REFUSED, "n1 is the primary, or streams from it"),
    (("restart", "n9", "--yes"), HERE, REFUSED, "the cluster has no n9"),
    (("restart", "--yes", "--json"), HERE, REFUSED, '"restart"'),
    (("reload", "n1", "n2", "--dry-run"), HERE, REFUSED, "n2 is a node of the cluster"),
    (("reload", "--yes"), NONE, USAGE, "not a cluster node"),
    (("pause", "--yes"), HERE, NO_ANSWER, "n1, n2 and n3 did not answer"),
    (("pause",), HERE, USAGE, "--yes"),
    (("resume", "--dry-run"), HERE, OK, "resume automatic failover"),
    (("clone", "n1"), NONE, USAGE, "not a cluster node"),
    (("drill", "crash"), NONE, USAGE, "name the inventory with -i"),
    (("drill",), HERE, USAGE, "no drill scenario was given"),
    (("drill", "fly"), HERE, USAGE, "fly"),
    (("drill", "crash"), HERE, USAGE, "--yes-break"),
    (("drill", "crash", "--yes-break", "zoo"), HERE, REFUSED, "the cluster's name is pgmahout"),
    (("drill", "crash", "--yes-break", "pgmahout"), HERE, REFUSED, "nothing was broken"),
    (("drill", "leader", "--dry-run"), HERE, REFUSED, "n1, n2 and n3 do not answer"),
    (("drill", "crash", "--rounds", "0", "--dry-run"), HERE, USAGE, "--rounds"),
    (("drill", "crash", "--html", "/nowhere/a.html", "--dry-run"), HERE, USAGE, "/nowhere/a.html"),
    (("drill", "crash", "--compare", "/nowhere/a.json", "--dry-run"), HERE, INVALID, "/nowhere"),
    (("drill", *COMPARED), NONE, INVALID, "it cannot be read"),
    (("drill", "crash", *COMPARED), HERE, USAGE, "runs no drill"),
    (("drill", "--compare", REPORT, "crash", "--dry-run"), HERE, REFUSED, "n1, n2 and n3 do not answer"),
    (("preflight",), NONE, USAGE, "--inventory is required"),
    (("preflight",), NOWHERE, INVALID, "nowhere"),
    (("preflight", "--deadline", "1"), CLOSED, USAGE, "--deadline"),
    (("preflight",), CLOSED, NOT_WELL, "n3: cannot connect"),
    (("bootstrap",), NONE, USAGE, "--inventory is required"),
    (("bootstrap", "--yes"), NOWHERE, INVALID, "nowhere"),
    (("bootstrap",), CLOSED, USAGE, "--yes"),
    (("bootstrap", "--yes", "--playbook", "none.yml"), CLOSED, USAGE, "no playbook none.yml"),
    (("bootstrap", "--yes", *SITE, "--fingerprint", "n1"), CLOSED, USAGE, "not a fingerprint"),
    (("bootstrap", "--yes", *SITE, *FINGERPRINT), CLOSED, FAILED, "cannot connect"),
    (("bootstrap", "--check", *SITE), CLOSED, FAILED, "cannot connect"),
    (("fly",), NONE, USAGE, "subcommand"),
)


@pytest.fixture
def where(here):
    """Gives the option -i for one of the inventories above."""
    closed = INVENTORY.replace("ansible_host: 192", "ansible_host: 127.0.0.1, ansible_port: 1, pgmahout_address: 192")
    paths = {HERE: here / "hosts.yml", NOWHERE: here / "nowhere", CLOSED: here / "closed.yml"}
    paths[HERE].write_text(INVENTORY, encoding="utf-8")
    paths[CLOSED].write_text(closed, encoding="utf-8")
    return lambda inventory: ("-i", paths[inventory]) if inventory in paths else ()


@pytest.fixture
def nodes(here, request):
    """Healthy stand-ins. A test's parameter adds settings."""
    cluster = Cluster(here / "nodes", inventory_of(settings=getattr(request, "param", "")))
    yield cluster
    cluster.end()


def confirmed_switchover(pgmahout, nodes, moment):
    person = Person(pgmahout, "switchover", "-i", nodes.inventory, "--at", moment)
    person.answer("[y/N]", b"y\n")
    person.read("waiting until")
    return person


def soon():
    """In 40 s or more."""
    return time.strftime("%Y-%m-%dT%H:%M", time.localtime(time.time() + 100))


def test_appointment_is_kept(pgmahout, nodes):
    moment = soon()
    confirmed_switchover(pgmahout, nodes, moment).expect_end(OK, f"pgmahout at {moment.replace('T', ' ')}?")
    assert nodes.end() == "switchover n1 n2\n"


@pytest.mark.parametrize("words, inventory, code, said", CASES,
                         ids=[f"{' '.join(case[0]).replace(str(ROOT), '')} with {case[1]}" for case in CASES])
def test_command_says(pgmahout, where, words, inventory, code, said):
    expect_end(run(pgmahout, *words, *where(inventory)), code, said)


def test_appointment_is_dropped_if_the_plan_has_changed(pgmahout, nodes):
    person = confirmed_switchover(pgmahout, nodes, soon())
    nodes.move("n3")
    person.expect_end(REFUSED, "- n3 is primary")
    assert not nodes.end()


def test_appointment_is_given_up(pgmahout, nodes):
    person = confirmed_switchover(pgmahout, nodes, LATER)
    os.write(person.terminal, b"\x03")
    person.expect_end(INTERRUPTED, "nothing was changed")
    assert not nodes.end()


@pytest.mark.parametrize("answer, code, said", (
    (b"n\n", REFUSED, "cancelled"), (b"\n", REFUSED, "cancelled"), (b"\x03", INTERRUPTED, "interrupted by a signal"),
    (b"y\n", NO_ANSWER, "did not answer")))
def test_only_yes_is_yes(pgmahout, where, answer, code, said):
    person = Person(pgmahout, "pause", *where(HERE))
    person.answer("[y/N]", answer)
    person.expect_end(code, said)


@pytest.mark.parametrize("name, said", (("preflight", "checking every machine"), ("verify", "checking every node")))
def test_progress_is_shown_and_erased_only_on_a_terminal(pgmahout, where, name, said):
    words = [pgmahout, name, "--deadline", "10", *where(CLOSED)]
    Person(*words).expect_end(NOT_WELL, said, "\r\x1b[K")
    assert not subprocess.run(words, text=True, timeout=60, capture_output=True, check=False).stderr


def test_help_of_every_command_has_an_example(pgmahout):
    names = re.findall(r"^  ([a-z-]+) ", run(pgmahout, "--help")[1].partition("Subcommands:")[2], re.MULTILINE)
    assert {"status", "exit-codes"} <= set(names)
    assert not [name for name in names if not re.search(f"^example: .*pgmahout {name}", run(pgmahout, name, "--help")[1], re.M)]


def test_no_switchover_where_the_leader_cannot_stop_the_primary(pgmahout, nodes):
    way = {"to": "n1", "by": "ssh", "obstacle": "the key is not accepted", "next": "look for AllowUsers",
           "silent": False, "turned_away": True, "since": "", "tried": 1}
    (nodes.folder / "ways").write_text(json.dumps([way]), encoding="utf-8")
    done = subprocess.run([pgmahout, "switchover", "-i", nodes.inventory, "--yes"], text=True, timeout=60,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, check=False)
    expect_end((done.returncode, done.stdout), REFUSED,
               "it fails on n1: the key is not accepted", "look for AllowUsers")
    assert not nodes.end()


def test_switchover_to_another_node_than_the_named_one_is_no_success(pgmahout, nodes):
    (nodes.folder / "instead").write_text("n3", encoding="utf-8")
    done = subprocess.run([pgmahout, "switchover", "--to", "n2", "-i", nodes.inventory, "--yes"], text=True, timeout=60,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    expect_end((done.returncode, done.stdout), INCOMPLETE, "n3 is primary now, because n2 could not take over")


def test_ctrl_c_is_not_told_as_a_node_that_is_too_slow(pgmahout, nodes):
    (nodes.folder / "slow").touch()
    person = Person(pgmahout, "switchover", "--to", "n2", "-i", nodes.inventory, "--yes")
    for _ in range(300):
        if not (nodes.folder / "orders").read_text("utf-8"):
            person.read(seconds=0.1)
    os.kill(person.process, signal.SIGINT)
    person.expect_end(INTERRUPTED, "interrupted before the command had finished")
    (nodes.folder / "slow").unlink()


@pytest.mark.parametrize("place, is_read", ((".", False), ("playbooks/parts", True)))
def test_group_vars_are_read_where_the_plays_see_them(pgmahout, tmp_path, place, is_read):
    for name in ("site.yml", "roles"):
        (tmp_path / name).symlink_to(ROOT / name)
    for file, text in {f"{place}/group_vars/postgres.yml": "pgmahout_cluster_name: zoo\n", "inventory/hosts.yml": INVENTORY}.items():
        (tmp_path / file).parent.mkdir(parents=True)
        (tmp_path / file).write_text(text, encoding="utf-8")
    code, said = run(pgmahout, "inventory", "-i", "inventory", cwd=tmp_path)
    assert (code, '"zoo"' in said) == (OK, is_read)


def test_name_of_another_cluster_breaks_nothing(pgmahout, nodes):
    person = Person(pgmahout, "drill", "crash", "-i", nodes.inventory)
    person.answer("Type the cluster's name to continue: ", b"zoo\n")
    person.expect_end(REFUSED, "the cluster's name is pgmahout")
    assert not nodes.end()


def without_threads():
    """Becomes the user nobody with a limit of one process, so creating a thread fails unexpectedly."""
    os.setgroups([])
    os.setgid(NOBODY)
    os.setuid(NOBODY)
    resource.setrlimit(resource.RLIMIT_NPROC, (1, 1))


def test_unexpected_exception_is_an_internal_error(pgmahout, here, where):
    here.chmod(0o755)
    ended = run(shutil.copy(pgmahout, here), "status", *where(HERE), preexec_fn=without_threads,
                env={**os.environ, "ASAN_OPTIONS": "detect_leaks=0"})
    expect_end(ended, INTERNAL, "internal error")


@pytest.mark.parametrize("words", READERS, ids=" ".join)
@pytest.mark.parametrize("line", SECRET_LINES)
def test_invalid_line_is_named_without_its_secret(pgmahout, here, words, line):
    file = here / "secret.yml"
    file.write_text(inventory_of(settings=f"    {line}\n"), encoding="utf-8")
    code, said = run(pgmahout, *words, "-i", file)
    assert code and "secret.yml:" in said
    assert not re.search("aBcDeF|gHiJkL", said)


with_backups = pytest.mark.parametrize("nodes", ["    pgmahout_backup_target: /mnt/backups\n"
                                                 "    pgmahout_backup_passphrase: passwordofnobody7-long-enough\n"], indirect=True, ids=[""])


@with_backups
def test_the_command_that_removes_a_restore_names_one_directory(pgmahout, nodes):
    expect_end(run(pgmahout, "restore", "--latest", "--aside", "/srv/main before", "-i", nodes.inventory), OK,
               "sudo rm -r '/srv/main before'")


def test_the_original_of_a_copy_may_have_names_for_addresses(pgmahout, nodes):
    original = nodes.folder / "original.yml"
    without_backups = INVENTORY.replace("  vars:\n", "  vars:\n    pgmahout_backup_target: none\n")
    original.write_text(without_backups.replace("192.0.2.1,", "localhost,").replace("192.0.2.", "127.0.0."), encoding="utf-8")
    assert "the original has no backups" in run(pgmahout, "copy", "--from", original, "--yes", "-i", nodes.inventory)[1]


@with_backups
def test_dump_arrives_byte_for_byte_through_a_pipe_and_in_a_private_file(pgmahout, nodes):
    file = nodes.folder / "shop.sql"
    piped, _ = (subprocess.run([pgmahout, "restore", "--latest", "--database", "shop", "--out", out, "-i", nodes.inventory],
                               timeout=300, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, check=True) for out in ("-", file))
    assert piped.stdout == file.read_bytes() == b"\\set ON_ERROR_STOP on\n" + DUMP_LINE + b"\n"
    assert list(nodes.folder.glob("shop.sql*")) == [file]
    assert file.stat().st_mode & 0o777 == 0o600


def test_watch_clears_the_screen_before_each_report(pgmahout, nodes):
    person = Person(pgmahout, "status", "--watch", "1", "-i", nodes.inventory)
    person.read("cluster ")
    os.kill(person.process, signal.SIGINT)
    person.expect_end(INTERRUPTED, "\x1b[H\x1b[J")


def test_playbook_passes_on_resolved_variables_and_shows_no_secret(pgmahout, nodes):
    words = ["ansible-playbook", "-vvv", "-i", nodes.inventory, "playbooks/switchover.yml", "-e", "to=n2", "-e",
             f"pgmahout_command={pgmahout}"]
    wrong, right = (run(*words, "-e", f"pgmahout_vip={address}", cwd=ROOT, timeout=300)
                    for address in ("192.0.300.1", "192.0.2.101"))
    expect_end(wrong, 2, "as Ansible resolves it: [n1] pgmahout_vip must be")
    expect_end(right, OK)
    assert not re.search("of-nobody|passwordofnobody|eyJob3N0", wrong[1] + right[1])  # Base64 of the settings begins so
    assert nodes.end() == "switchover n1 n2\n"


@pytest.mark.parametrize("words, code, said", (
    ("", INVALID, "pgmahout_network is not set"), ("-i rest.yml", FAILED, "cannot connect"),
    ("-e pgmahout_network=192.0.2.0/24", FAILED, "cannot connect"),
    ("-i rest.yml -e pgmahout_vip=192.0.2.1", INVALID, "is the address of n1")))
def test_bootstrap_takes_several_inventories_as_ansible_does(pgmahout, where, words, code, said):
    _, hosts = where(CLOSED)
    hosts.write_text(hosts.read_text("utf-8").replace("    pgmahout_network: 192.0.2.0/24\n", ""), encoding="utf-8")
    hosts.with_name("rest.yml").write_text("postgres: {vars: {pgmahout_network: 192.0.2.0/24}}\n", encoding="utf-8")
    expect_end(run(pgmahout, "bootstrap", "--yes", *SITE, "-i", hosts, *words.split(), cwd=hosts.parent), code, said)
