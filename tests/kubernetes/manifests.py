"""Renders manifests, and reads them."""

import base64
import json
import shutil
import subprocess
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
AWKWARD = ["on", "007", "1e3", "null", "a: b #c", "주문 é", "x' y\\", "$(NAME) ${HOME}", "- [a]", "\u2028 🐘"]
# Every kind of object, with names and values that YAML would take for something else.
FULL = {
    "pgmahout_cluster_name": "My_Shop",
    "pgmahout_haproxy": True,
    "pgmahout_pgbouncer": True,
    "pgmahout_kubernetes_networks": "10.42.0.0/16",
    "pgmahout_backup_target": "https://s3.example.com:9000/bucket/folder",
    "pgmahout_backup_key": "Key-of-the-store",
    "pgmahout_backup_secret": "Secret-of-the-store-1",
    "pgmahout_backup_full": "Wed,Sat 23:30",
    "pgmahout_users": [{"name": name.replace(":", ""), "password": f"Pass-word-{number} '\"#\\é"} for number, name in enumerate(AWKWARD)]
    + [{"name": "app", "password": "Pass-word-of-app", "attributes": ["CREATEDB", "NOINHERIT"], "groups": ["on", "pg_monitor"]}],
    "pgmahout_databases": [{"name": name, "owner": "on"} for name in AWKWARD] + [{"name": "shop", "locale": "de_DE.UTF-8"}],
    "pgmahout_extensions": [{"name": "pg_trgm", "database": "shop"}],
    "pgmahout_postgresql_hba": [{"type": "host", "database": "a b", "user": "app", "address": "10.9.0.0/16", "method": "md5"},
                                {"type": "local", "database": "all", "user": "app", "method": "peer"}],
    "pgmahout_postgresql_settings": {"Shared_Buffers": 16384, "jit": "off", "shared_preload_libraries": "pg_stat_statements, auto_explain",
                                     **{f"my.text{number}": text for number, text in enumerate(AWKWARD)}},
}


def lab_inventory(directory, settings):
    """inventories/lab with further settings, one in each line of zz.yml from the second on."""
    inventory = shutil.copytree(ROOT / "inventories/lab", directory / "inventory")
    lines = [f"{key}: {json.dumps(value, ensure_ascii=False)}\n".replace("\u2028", "\\u2028") for key, value in settings.items()]
    (inventory / "group_vars/postgres/pods.yml").write_text("pgmahout_kubernetes_networks: 10.42.0.0/16\npgmahout_postgresql_version: 15\n")
    (inventory / "group_vars/postgres/zz.yml").write_text("---\n" + "".join(lines))
    return inventory


def render(pgmahout, inventory, out, *words):
    return subprocess.run([pgmahout, "render", "--target", "cnpg", "-i", inventory, "--out", out, *words],
                          text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)


def objects_in(directory):
    listed = yaml.safe_load((directory / "kustomization.yaml").read_text())["resources"]
    return [each for name in listed for each in yaml.safe_load_all((directory / name).read_text())]


def specs(objects, kind):
    return [each["spec"] for each in objects if each["kind"] == kind]


def secrets(objects):
    return {each["metadata"]["name"]: {key: base64.b64decode(value).decode() for key, value in each["data"].items()}
            for each in objects if each["kind"] == "Secret"}
