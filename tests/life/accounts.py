"""What the cluster has held so far. A step's trial compares its own rows with the clients' receipts; no later step may change them."""

import json

import application
from failoverlib import site
from failoverlib.cluster import HANGS, wait_for
from steps import is_healthy

RUNS = "SELECT run, count(*), md5(string_agg(id::text, ',' ORDER BY id)) FROM ledger GROUP BY run"


def _file(cluster):
    """Ansible skips hidden files of an inventory."""
    return cluster.inventory / ".accounts.json"


def _held_by(cluster, host):
    return {"runs": sorted(cluster.psql(host, "ledger", RUNS).splitlines()),
            "tables": application.tables(application.contents(cluster, host))}


def write_down(cluster):
    """After the application has worked once more."""
    application.work(cluster)
    held = _held_by(cluster, cluster.primary())
    _file(cluster).write_text(json.dumps(held), encoding="utf-8")
    print(f"      {sum(int(run.split('|')[1]) for run in held['runs'])} rows of {len(held['runs'])} clients", flush=True)


def hold(cluster):
    """Every server has all that was written down."""
    before, primary = json.loads(_file(cluster).read_text(encoding="utf-8")), cluster.primary()
    now = _held_by(cluster, primary)
    assert before["runs"] and not set(before["runs"]) - set(now["runs"])
    assert now["tables"] == before["tables"]
    for standby in cluster.others(primary, cluster.witness):
        assert wait_for(lambda: _held_by(cluster, standby) == now, HANGS), standby


def take(step, cluster, directory):
    step(cluster, directory)
    is_healthy(cluster)
    hold(cluster)
    if "halfway" not in step.__name__:  # verify needs today's version on all nodes
        site.verified(cluster)
    write_down(cluster)
