"""Compares what `pgmahout inventory --list --with-secrets` makes of inventories with what Ansible itself does.

Every directory beside this file is a case: the directory `inventory`, or else `hosts.yml`,
`hosts.json` or `hosts`, is given to both programs, and the variables of every host must be the
same. The inventories that come with the project are cases too. Where a case has a file `refused`,
`pgmahout render` must refuse it with that text.
"""

import json
import os
import pathlib
import subprocess
import tempfile

import pytest

HERE = pathlib.Path(__file__).resolve().parent
LEAST_CASES = 25
TIME_LIMIT = 60


def inventory_of(case):
    """The path of a case that is given to -i."""
    for name in ("inventory", "hosts.yml", "hosts.json", "hosts"):
        if (case / name).exists():
            return case / name
    return case


def environment(directory):
    """Nothing of the user's own Ansible configuration takes part."""
    keep = {key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE_")}
    configuration = pathlib.Path(directory) / "ansible.cfg"
    configuration.touch()
    return keep | {"ANSIBLE_CONFIG": str(configuration), "HOME": directory, "LC_ALL": "C.UTF-8"}


def run(command, case):
    """Standard output of a command as JSON, in an empty directory: Ansible would read group_vars
    of the working directory too."""
    password = case / "vault-password"
    if password.exists():
        command = [*command, "--vault-password-file", str(password)]
    with tempfile.TemporaryDirectory() as directory:
        done = subprocess.run(command, capture_output=True, text=True, cwd=directory, check=False,
                              env=environment(directory), timeout=TIME_LIMIT)
    if done.returncode != 0:
        raise RuntimeError(f"{command[0]} ended with {done.returncode}: {done.stderr.strip()}")
    return json.loads(done.stdout)


CASES = [*sorted(path for path in HERE.iterdir() if path.is_dir() and path.name not in ("resolved", "__pycache__")),
         *sorted((HERE.parent.parent / "inventories").iterdir())]


def test_there_are_cases():
    assert len(CASES) >= LEAST_CASES


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
def test_every_host_has_the_same_variables(pgmahout, case):
    inventory = str(inventory_of(case))
    ansible = run(["ansible-inventory", "-i", inventory, "--list"], case)
    expected = ansible["_meta"]["hostvars"]
    # Ansible leaves hosts without variables out of hostvars.
    for group in ansible.values():
        for host in group.get("hosts", []):
            expected.setdefault(host, {})
    assert expected, "Ansible finds no host, so the case tests nothing"
    found = run([pgmahout, "inventory", "-i", inventory, "--list", "--with-secrets"], case)
    # As text, because 1, 1.0 and true are equal in Python.
    assert json.dumps(found, sort_keys=True, indent=1) == json.dumps(expected, sort_keys=True, indent=1)


@pytest.mark.parametrize("case", [case for case in CASES if (case / "refused").exists()], ids=lambda case: case.name)
def test_render_refuses(pgmahout, tmp_path, case):
    done = subprocess.run([pgmahout, "render", "-i", inventory_of(case).name, "--json"], cwd=case, capture_output=True,
                          text=True, check=False, env=environment(str(tmp_path)), timeout=TIME_LIMIT)
    assert done.returncode != 0
    assert done.stderr == (case / "refused").read_text()
