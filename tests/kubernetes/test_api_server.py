"""A real API server judges the manifests by CloudNativePG's definitions."""

import json
import re
import shutil
import subprocess

import pytest
from api_server import applied, running_api
from manifests import AWKWARD, FULL, ROOT, lab_inventory, objects_in, render, secrets

SAMPLES = sorted([*(ROOT / "inventories").iterdir(), *(ROOT / "tests/lab/inventories").iterdir()])
NODES = "a=10.0.0.1,b=10.0.0.2,c=10.0.0.3"


@pytest.fixture(scope="module")
def kubectl():
    with running_api() as command:
        yield command


def written(pgmahout, inventory, out):
    done = render(pgmahout, inventory, out, "--secrets")
    assert done.returncode == 0, done.stdout
    return out


def is_accepted(kubectl, out):
    done = applied(kubectl, out, "--dry-run=server")
    assert done.returncode == 0 and done.stdout.count("created (server dry run)") == len(objects_in(out)), done.stdout


@pytest.mark.parametrize("sample", SAMPLES, ids=lambda path: path.name)
def test_a_sample_inventory(kubectl, pgmahout, here, sample):
    inventory = shutil.copytree(sample, here / "inventory")
    for example in inventory.glob("group_vars/*/vault.yml.example"):
        names = re.findall(r"^(?!pgmahout_proxmox)(\w+):", example.read_text(), re.M)
        example.with_suffix("").write_text("".join(f"{name}: Secret{number}OfTheSample\n" for number, name in enumerate(names)))
    is_accepted(kubectl, written(pgmahout, inventory, here / "out"))


@pytest.mark.parametrize("words", (("--stack", "pgpool"), ("--stack", "patroni"), ("--witness", "c")), ids=" ".join)
def test_what_init_writes(kubectl, pgmahout, here, words):
    subprocess.run([pgmahout, "init", here / "mine", "--nodes", NODES, "--vip", "10.0.0.9", "--system", "debian13", "--ssh-user", "debian",
                    *words], check=True, stdin=subprocess.DEVNULL)
    is_accepted(kubectl, written(pgmahout, here / "mine", here / "out"))


def test_text_arrives_as_it_was_written(kubectl, pgmahout, here):
    out = written(pgmahout, lab_inventory(here, FULL), here / "out")
    done = applied(kubectl, out)
    assert done.returncode == 0, done.stdout
    stored = json.loads(kubectl("get", "clusters,databases,secrets", "-o", "json").stdout)["items"]
    assert {each["spec"]["name"] for each in stored if each["kind"] == "Database"} == {*AWKWARD, "shop"}
    assert [stored[0]["spec"]["postgresql"]["parameters"][f"my.text{number}"] for number in range(len(AWKWARD))] == AWKWARD
    assert secrets(stored) == secrets(objects_in(out))


@pytest.mark.parametrize("file, right, wrong", (
    ("cluster.yaml", "failoverQuorum", "failoverQuorom"), ("cluster.yaml", "number: 1", "number: 0"),
    ("databases.yaml", 'name: "shop"', 'name: "postgres"'), ("poolers.yaml", '"10000"', "10000"),
    ("backups.yaml", '"plugin"', '"plug-in"')))
def test_a_broken_manifest_is_rejected(kubectl, pgmahout, here, file, right, wrong):
    out = written(pgmahout, lab_inventory(here, dict(FULL, pgmahout_cluster_name="broken")), here / "out")
    is_accepted(kubectl, out)
    (out / file).write_text((out / file).read_text().replace(right, wrong))
    assert applied(kubectl, out, "--dry-run=server").returncode != 0
