"""Holds what pgmahout takes from an inventory by itself to what Ansible resolves for site.yml.

Each folder below `resolved` is a case: the folder of a site.yml with an inventory in it. Ansible plays the role's own
part on it, and `pgmahout render` gets what that has resolved; then it renders by the inventory alone. Both must end the
same, and write the same files. A file `words` holds the options, if they are not -i and the first of NAMES. Where a case
has a file `says`, the second run must say that.
"""
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
NAMES = ("inventory", "hosts.yml", "hosts.ini", "hosts", "hosts.sh")
# What the cluster needs in any case, weaker than all that a case says.
COMMON = """postgres:
  vars:
    pgmahout_network: 10.0.0.0/24
    pgmahout_vip: 10.0.0.180
    pgmahout_postgres_password: Kx9mR2vNpQ7wLsY4-1
    pgmahout_replication_password: Kx9mR2vNpQ7wLsY4-2
    pgmahout_pgpool_password: Kx9mR2vNpQ7wLsY4-3
    pgmahout_pcp_password: Kx9mR2vNpQ7wLsY4-4
    pgmahout_watchdog_key: Kx9mR2vNpQ7wLsY4e5
    pgmahout_password_key: Kx9mR2vNpQ7wLsY4-6
"""
SITE = [{"hosts": "postgres", "gather_facts": False, "tasks": [
    {"ansible.builtin.import_role": {"name": "cluster_facts", "tasks_from": "settings"}},
    {"ansible.builtin.debug": {"msg": "resolved:{{ inventory_hostname }}:{{ cluster_facts_settings }}:"}}]}]


def environment(room: Path) -> dict[str, str]:
    """Nothing of the user's own Ansible configuration takes part."""
    keep = {key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE_")}
    return keep | {"ANSIBLE_CONFIG": str(room / "none.cfg"), "HOME": str(room), "LC_ALL": "C.UTF-8", "SECRET": "f{{o}}o'1"}


def prepared(case: Path, room: Path) -> list[str]:
    """The options for a case, whose folder is copied to `room`."""
    shutil.copytree(case, room)
    (room / "site.yml").write_text(json.dumps(SITE), encoding="utf-8")
    (room / "roles").symlink_to(ROOT / "roles")
    (room.parent / "common.yml").write_text(COMMON, encoding="utf-8")
    words = ["-i", next((name for name in NAMES if (case / name).exists()), "hosts.yml")]
    if (case / "words").exists():
        words = (case / "words").read_text("utf-8").splitlines()
    return ["-i", "../common.yml", *words]


def resolved(rooms: dict[Path, list[str]], stage: Path) -> dict[Path, dict[str, str]]:
    """What Ansible makes of the settings of each host."""
    runs = [{"words": [*words, str(room / "site.yml")], "says": str(room) + ".says", "here": str(room)}
            for room, words in rooms.items()]
    (stage / "runs.json").write_text(json.dumps(runs), encoding="utf-8")
    (stage / "none.cfg").touch()
    ansible = Path(shutil.which("ansible-playbook") or "ansible-playbook").read_text("utf-8").splitlines()[0]
    subprocess.run([ansible.lstrip("#! "), ROOT / "tests/roles/plays.py", stage / "runs.json"], check=True,
                   env=environment(stage), stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, timeout=1200)
    return {room: dict(re.findall(r"resolved:([^:]+):([^:]*):", Path(str(room) + ".says").read_text("utf-8")))
            for room in rooms}


def rendered(pgmahout: Path, room: Path, words: list[str], facts: dict) -> tuple[int, object, str]:
    """How `pgmahout render` ends, what it renders and what it says."""
    done = subprocess.run([pgmahout, "render", *words, "--facts", "-", "--json"], cwd=room, input=json.dumps(facts),
                          env=environment(room.parent) | {"LC_ALL": "C"},  # as under cron
                          capture_output=True, text=True, timeout=120, check=False)
    document = json.loads(done.stdout) if done.returncode == 0 else {"hosts": {}}
    for host in document["hosts"].values():  # certificates are new each time
        host["files"] = [file for file in host["files"] if "/tls/" not in file["destination"]]
    return done.returncode, document, done.stderr


@pytest.fixture(scope="module")
def played(selected, tmp_path_factory):
    """The folder, the options and Ansible's result of each case. Ansible is loaded only once for all of them."""
    stage = tmp_path_factory.mktemp("resolved")
    rooms = {stage / case.name: prepared(case, stage / case.name) for case in selected("case")}
    return {room.name: (room, rooms[room], settings) for room, settings in resolved(rooms, stage).items()}


@pytest.mark.parametrize("case", sorted(Path(__file__).with_name("resolved").iterdir()), ids=lambda case: case.name)
def test_renders_as_with_ansibles_values(pgmahout, played, case):
    room, words, settings = played[case.name]
    machine = {"interface": "eth0"}
    told = rendered(pgmahout, room, words, {host: dict(machine, settings=said) for host, said in settings.items()})
    code, files, said = rendered(pgmahout, room, words, dict.fromkeys(settings, machine))
    if settings:
        assert (code, files) == told[:2], said + told[2]
    else:
        assert code != 0, "Ansible resolves nothing, and yet it renders"
    if (room / "says").exists():
        assert (room / "says").read_text("utf-8").strip() in said
    else:
        assert code == 0, said
