"""A cluster that 0.4.0 has made from an inventory without settings gets today's defaults, by the changelog's steps."""

import json
import re

import pytest
import yaml
from failoverlib import kinds, lab, release, site, watch
from failoverlib.cluster import HANGS, INVENTORY, LEDGER_PASSWORD, NAME, Cluster, wait_for
from failoverlib.initial import OF_THE_LAB
from failoverlib.operations import pgmahout
from steps import ask, is_healthy, played, session

RELEASE = "478b6916"
SECRETS = ("postgres_password", "replication_password", "pgpool_password", "watchdog_key", "password_key")
OWN = INVENTORY / "group_vars/postgres/own.yml"


def without_settings():
    cluster = Cluster(NAME, INVENTORY)
    OWN.parent.mkdir(parents=True)
    (INVENTORY / "hosts.yml").write_text(json.dumps({"postgres": {
        "hosts": {node.name: {"ansible_host": node.address} for node in cluster.nodes},
        "vars": {"pgmahout_network": "10.0.0.0/24", "pgmahout_vip": cluster.vip, "ansible_user": "debian", "pgmahout_repository": "none",
                 **{f"pgmahout_{name}": f"the0{name}0of0this0test".replace("_", "0") for name in SECRETS}}}}))
    OWN.with_name("lab.yml").write_text(OF_THE_LAB.format(name=NAME, password=LEDGER_PASSWORD))
    return cluster


pytestmark = pytest.mark.cluster(kinds.Kind(without_settings))


def in_clear(cluster):
    return f"host={cluster.vip} port=9999 user=ledger dbname=ledger connect_timeout=10 sslmode=disable"


def refusal(cluster, *options):
    done = lab.run_playbook(cluster, "site.yml", *options)
    assert done.returncode != 0 and not site.CHANGED.findall(done.stdout)
    return " ".join(done.stdout.split())


def test_its_client_stays_by_the_lines_that_the_runs_name(cluster, tmp_path):
    release.deploy(release.built(RELEASE), cluster)
    watch.make_tables(cluster)
    with session(cluster, in_clear(cluster)) as say:
        assert say("SELECT 1;") == "1"
        assert "pgmahout_tls=offered" in refusal(cluster)
        lines = re.findall("set `(.*?)`", refusal(cluster, "-e", "pgmahout_tls=offered"))
        OWN.write_text("\n".join([*set(lines), "pgmahout_tls: offered\n"]))
        assert set(yaml.safe_load(OWN.read_text())) == {"pgmahout_pgpool_networks", "pgmahout_tls"}
    played(cluster, lambda trial: trial.fault("site.yml", lambda: lab.play_site(cluster, "-e", "pgmahout_restart_primary=true")),
           tmp_path, ("manager",))
    assert ask(cluster, in_clear(cluster), "SELECT 1") == "1"


def test_without_that_client_it_takes_all_defaults(cluster):
    OWN.unlink()
    lab.play_site(cluster)
    is_healthy(cluster)
    assert "refused" in ask(cluster, in_clear(cluster), "SELECT 1")
    for standby in cluster.others(cluster.primary()):
        assert wait_for(lambda: "sslmode=verify-full" in cluster.sql(standby, "SELECT conninfo FROM pg_stat_wal_receiver"), HANGS)
    assert wait_for(lambda: " full " in pgmahout(cluster, "backup", "list").said, HANGS, 5)
