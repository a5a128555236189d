"""`pgmahout bootstrap` on real bare hosts of which nothing is known but root's password."""

import json
import random
import re
import subprocess
import tempfile
import time

import pytest
from first_user import AS_ROOT, INTERRUPTED, NO_ANSWER, NODES, NOT_WELL, OK, PASSWORD, REFUSED, VIP, Place, dialogue
from harness import stories


def secret_file(path, text, mode=0o600):
    """A file with a password."""
    path.write_text(text + "\n", encoding="utf-8")
    path.chmod(mode)
    return path


@pytest.fixture(scope="module")
def place(cluster, tmp_path_factory):
    """A snapshot of the bare hosts, and an inventory that init makes."""
    place = Place(cluster, tmp_path_factory.mktemp("controller"))
    place.new_home()
    secret_file(place.folder / "password", PASSWORD)
    place.lab("snapshot", "bare")
    nodes = ",".join(f"{name}={address}" for name, address in NODES.items())
    place.run("init", place.inventory, "--nodes", nodes, "--vip", VIP, "--system", "debian12")
    return place


def unknown_host_keys_are_not_accepted_by_yes(place):
    """--yes answers every question but that one."""
    place.bootstrap(code=REFUSED, says="are not pinned")
    assert place.known_hosts() == "", "something was pinned"


def check_on_fresh_machines_changes_nothing(place):
    """It shows what would be pinned, and ends there."""
    place.bootstrap("--check", code=NOT_WELL, says="SHA256:")
    assert list(place.home.glob(".ssh/*")) == [], "something was written"


def another_fingerprint_is_refused(place):
    """The given fingerprint counts, not the key that the host presents."""
    options = place.fingerprints()
    options[1] = "postgres1=SHA256:" + "a" * 43
    place.bootstrap(*options, code=REFUSED, says="not the given SHA256:aaa")
    assert place.known_hosts() == "", "something was pinned"


def password_files_are_for_their_owner(place):
    """A password file that others may read is refused."""
    file = secret_file(place.folder / "open", PASSWORD, 0o644)
    place.run("bootstrap", "-i", place.inventory, "--yes", "--password-file", file,
              *place.fingerprints(), code=REFUSED, says="others may read")


def a_wrong_password_is_told(place):
    """A wrong password is reported, and nothing changes on the hosts."""
    file = secret_file(place.folder / "wrong", "wrong")
    place.run("bootstrap", "-i", place.inventory, "--yes", "--accept-new-host-keys",
              "--password-file", file, code=REFUSED, says="neither key nor password")
    keys = place.lab("exec", "postgres1", "--", "cat", "/root/.ssh/authorized_keys")
    assert " pgmahout\n" not in keys, f"a key was added: {keys}"


def one_host_is_down(place):
    """It is named, and nothing is done to the others."""
    place.lab("kill", "postgres3")
    try:
        done = place.bootstrap(code=NO_ANSWER, says="[postgres3]")
        assert "[postgres1]" not in done.stderr, done.stderr
    finally:
        place.lab("boot", "postgres3")


def a_person_is_asked(place):
    """Host keys, password without echo, and whether to begin; no is no."""
    place.new_home()
    answers = [("Type yes to pin them: ", "yes"), ("on the machines: ", PASSWORD), ("[y/N] ", "n")]
    said, code = dialogue(place.argv("bootstrap", "-i", place.inventory), answers)
    assert code == REFUSED and "cancelled" in said, f"it ended with {code}: {said}"
    assert f"machines: {PASSWORD}" not in said, f"the password was shown: {said}"
    assert place.known_hosts().count("ssh-ed25519") == len(NODES), place.known_hosts()


def from_bare_hosts_to_a_proven_cluster(place):
    """One command; then the proof once more."""
    place.bare()
    begun = time.monotonic()
    done = place.bootstrap(*place.fingerprints(), says="Clients connect")
    print(f"   from bare hosts: {time.monotonic() - begun:.0f} s")
    assert f"Clients connect to {VIP}" in done.stdout and "NO BACKUPS" in done.stdout, done.stdout
    place.run("verify", "-i", place.inventory)
    logs = list(place.home.glob(".local/state/pgmahout/*/run-*.log"))
    assert logs and logs[0].stat().st_mode & 0o77 == 0, f"logs: {logs}"


def again_it_changes_nothing(place):
    """changed=0 on every host, no password needed, one line of each key."""
    keys = place.lab("exec", "postgres1", "--", "cat", "/root/.ssh/authorized_keys")
    done = place.run("bootstrap", "-i", place.inventory, "--yes", "--json")
    document = json.loads(done.stdout)
    changed = {host["name"]: host["tasks"] for host in document["playbook"]["hosts"]
               if host["changed"]}
    assert not changed, f"changed: {changed}"
    assert document["exit_code"] == OK and document["errors"] == [], f"{document['errors']}"
    assert place.lab("exec", "postgres1", "--", "cat", "/root/.ssh/authorized_keys") == keys, "authorized_keys changed"


def check_on_a_cluster_changes_nothing(place):
    """--check finds nothing to change on a deployed cluster."""
    done = place.run("bootstrap", "-i", place.inventory, "--check")
    assert not re.search(r": [1-9]\d* would change", done.stdout), done.stdout


def preflight_of_a_cluster_is_well(place):
    """Our own ports, data and address are no obstacle."""
    place.run("preflight", "-i", place.inventory, "--verbose", says="node.ports")


def a_changed_host_key_is_refused(place):
    """It is refused even with --accept-new-host-keys, with a hint on what to do."""
    file = place.home / ".ssh/known_hosts"
    before = file.read_text(encoding="utf-8")
    other = subprocess.run(["sh", "-c", 'ssh-keygen -q -t ed25519 -N "" -f "$0/k" && cat "$0/k.pub"',
                            place.folder], text=True, capture_output=True, check=True).stdout.split()
    lines = [" ".join([line.split()[0], *other[:2]]) if NODES["postgres2"] in line else line
             for line in before.splitlines()]
    file.write_text("\n".join(lines) + "\n", encoding="utf-8")
    try:
        place.bootstrap("--accept-new-host-keys", code=REFUSED, says="ssh-keygen -f")
        place.run("preflight", "-i", place.inventory, code=NOT_WELL, says="postgres2")
    finally:
        file.write_text(before, encoding="utf-8")


def a_signal_ends_it_in_order(place):
    """The signal is passed to Ansible, and the command waits for it."""
    process = subprocess.Popen(place.argv("bootstrap", "-i", place.inventory, "--yes"), text=True,
                               stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                               stderr=subprocess.STDOUT)
    for line in process.stdout:
        if line.startswith("step 2"):
            process.terminate()
            break
    said, _ = process.communicate(timeout=120)
    assert process.returncode == INTERRUPTED, f"it ended with {process.returncode}: {said}"


def run_for(argv, seconds):
    """The exit code, or None if it was killed after that time; and what it said."""
    # A file, because the orphans of a killed run would keep a pipe open.
    with tempfile.TemporaryFile("w+", errors="replace") as said:
        try:
            code = subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=said, stderr=said,
                                  timeout=seconds, check=False).returncode
        except subprocess.TimeoutExpired:
            code = None
        said.seek(0)
        return code, said.read()


def killed_at_ten_moments(place):
    """Whatever was half done, the next run goes on."""
    place.bare()
    trust = place.fingerprints()
    options = ["bootstrap", "-i", place.inventory, "--yes", "--password-file",
               place.folder / "password", *trust]
    dice = random.Random(1)
    longest, killed = 280.0, 0  # a run from bare hosts on two slow cores
    while killed < 10:
        seconds, begun = dice.uniform(0.2, longest), time.monotonic()
        code, said = run_for(place.argv(*options), seconds)
        print(f"   after {time.monotonic() - begun:.0f} s: {'killed' if code is None else code}, "
              f"at {said.splitlines()[-1:]}", flush=True)
        assert code in (None, OK), f"after {killed} kills the next run ended with {code}: {said}"
        if code is None:
            killed += 1
        else:
            longest = time.monotonic() - begun  # less is left to do
    place.bootstrap(*trust, says="Clients connect")
    again_it_changes_nothing(place)
    place.run("verify", "-i", place.inventory)


CASES = [unknown_host_keys_are_not_accepted_by_yes, check_on_fresh_machines_changes_nothing,
         another_fingerprint_is_refused, password_files_are_for_their_owner,
         a_wrong_password_is_told, one_host_is_down, a_person_is_asked,
         from_bare_hosts_to_a_proven_cluster, again_it_changes_nothing,
         check_on_a_cluster_changes_nothing, preflight_of_a_cluster_is_well,
         a_changed_host_key_is_refused, a_signal_ends_it_in_order]


@stories(usual=(AS_ROOT, CASES), killed=(AS_ROOT, [killed_at_ten_moments]))
def test_bootstrap(place, step):
    step(place)
