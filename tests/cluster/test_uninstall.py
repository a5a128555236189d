"""pgmahout leaves a plain PostgreSQL. The tests are one story."""

import pytest
from failoverlib import kinds, stacks, watch
from lablib.systems import SYSTEM
from ledgerlib import audit, receipts
from steps import ask, changed, keep_authority

PLAYBOOK = "playbooks/uninstall.yml"
# psql would end its \connect at this name's line end.
ODD = "x\nCREATE ROLE intruder;--"
LEFT = """find /etc /usr /var/lib /var/backups /data1 -iname '*pgmahout*' -not -path '/var/lib/systemd/*' -not -name '*ledger*'
systemctl list-units --plain --no-legend --state=active 'pgmahout*' pgpool2.service haproxy.service"""
pytestmark = pytest.mark.cluster(kinds.INITIAL)


def rows_at(cluster, host, port):
    return ask(cluster, f"host={host} port={port} dbname=ledger user=ledger sslmode=verify-ca sslrootcert=ca.crt",
               audit.STATEMENT.format(run="leaving"))


def test_nothing_goes_unasked(cluster):
    assert "confirm=uninstall" in stacks.playbook(cluster, PLAYBOOK, code=2)


def test_the_primary_stays_with_every_commit(cluster, tmp_path):
    """It is not the first one, and the run is interrupted while no server runs."""
    keep_authority(cluster)
    cluster.hurt = True
    cluster.forget_changes()
    if cluster.primary() != "postgres2":
        changed(cluster, "switchover", "--to", "postgres2")
    address = cluster.node("postgres2").address
    cluster.sql("postgres2", f'CREATE DATABASE "{ODD}"')
    cluster.put("postgres3", own := f"/etc/postgresql/{SYSTEM.postgresql}/main/own.key", b"mine\n")
    with watch.writer(cluster, tmp_path / "notes", "leaving", address, 5432):
        stacks.run_until(cluster, "TASK [Write the plain server", "ansible-playbook", "-i", cluster.inventory, PLAYBOOK, "-e", "confirm=uninstall")
        stacks.playbook(cluster, PLAYBOOK, "-e", "confirm=uninstall")
    assert not any(cluster.everywhere(lambda host: cluster.on(host, "sh", "-c", LEFT))) and not cluster.holders()
    cluster.lab("kill", *cluster.names)
    cluster.lab("boot", *cluster.names)
    assert cluster.primary() == "postgres2"
    assert set(receipts.read(tmp_path / "notes").acknowledged) <= {int(row) for row in rows_at(cluster, address, 5432).split()}
    assert ask(cluster, f"host={address} dbname=ledger user=ledger", "INSERT INTO ledger VALUES ('alone', 1) RETURNING id") == "1"
    assert cluster.sql("postgres2", "SELECT count(*), to_regrole('intruder') FROM pg_replication_slots") == "0|"
    assert cluster.on("postgres3", "cat", own) == "mine"
