"""The primary's VM loses power under the ledger, and a new VM takes its place."""
import os
import subprocess
import time

import machines
import pytest
from failoverlib.cluster import LEDGER, LEDGER_PASSWORD, wait_for
from ledgerlib import client, receipts
from machines import HANGS, sql, type_in

pytestmark = pytest.mark.apart


def test_a_killed_primary_is_replaced_and_no_commit_is_lost(cluster, here):
    lost, notes = machines.primary(), here / "receipts"
    sql(lost, f"DROP TABLE IF EXISTS ledger; {client.TABLE}; ALTER TABLE ledger OWNER TO ledger", "ledger")

    def writes_after(moment):
        return wait_for(lambda: notes.exists() and sum(at > moment for at in receipts.read(notes).acknowledged.values()) > 50, HANGS)
    with subprocess.Popen([LEDGER, "write", notes, "--host", machines.VIP, "--port", "5000", "--interval", "0.1", "--connect", "10",
                           "--statement", "10"], stdin=subprocess.PIPE, env=dict(os.environ, LEDGER_PASSWORD=LEDGER_PASSWORD)):
        assert writes_after(0)
        machines.cut_power(lost)
        assert writes_after(time.monotonic())
    type_in("vagrant", "destroy", "--force", lost)
    type_in("vagrant", "up", lost, "--provision-with", "pin_host_key")
    type_in("ansible-playbook", "-i", "inventories/vagrant", "playbooks/replace_node.yml", "-e", f"node={lost}")
    machines.verifies()
    assert set(receipts.read(notes).acknowledged) <= set(map(int, sql(lost, "SELECT id FROM ledger", "ledger").split()))
