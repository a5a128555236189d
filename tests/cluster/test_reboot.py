"""All hosts reboot in turn while clients write."""
import time
from contextlib import ExitStack, contextmanager

import pytest
from failoverlib import kinds, watch
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import invalid, pgmahout
from ledgerlib import audit, receipts
from steps import is_healthy

pytestmark = pytest.mark.cluster(kinds.INITIAL)
PATIENT = ("--connect", "60", "--statement", "60", "--interval", "0.1")


def boots(cluster):
    return cluster.everywhere(lambda host: cluster.on(host, "cat", "/proc/sys/kernel/random/boot_id"))


def waiting(cluster):
    found = pgmahout(cluster, "status", "--json").document()["findings"]
    return {each["node"]: each["what"] for each in found if each["id"] == "node.reboot"}


def command(cluster, *words):
    ended = pgmahout(cluster, *words, seconds=1800)
    print(f"$ pgmahout {' '.join(words)}\n{ended.said}      {ended.seconds:.0f} s", flush=True)
    return ended


@contextmanager
def clients(cluster, notes, reconnections):
    """Of PgBouncer. One connects for each transaction and sees no error; the other keeps its connection."""
    kinds_of_client = {"newcomer": (("--newcomer",), 0), "lasting": ((), reconnections)}
    with ExitStack() as writing:
        for name, (options, _) in kinds_of_client.items():
            writing.enter_context(watch.writer(cluster, notes / name, notes.name + name, cluster.vip, 6432, *PATIENT, *options))
        yield
        ended = time.monotonic()
        assert wait_for(lambda: all(receipts.read(notes / name).first_after(ended) for name in kinds_of_client), 20), "a client hangs"
    for name, (_, errors) in kinds_of_client.items():
        told = receipts.read(notes / name)
        print(name, *receipts.lines(told), sep="\n", flush=True)
        rows = cluster.psql(cluster.primary(), "ledger", audit.STATEMENT.format(run=notes.name + name))
        # A row without a receipt would be a commit whose answer was lost.
        assert {int(row) for row in rows.split()} == set(told.acknowledged)
        assert told.errors.total() <= errors


def test_all_reboot_in_turn(cluster, tmp_path):
    assert "no node waits" in command(cluster, "reboot", "--waiting", "--yes").said
    assert not invalid(command(cluster, "reboot", "--dry-run", "--json"), "change.json")
    before = boots(cluster)
    with clients(cluster, tmp_path, reconnections=1):
        assert command(cluster, "reboot", "--yes").code == 0
    assert not set(before) & set(boots(cluster))
    is_healthy(cluster)


def test_status_names_the_node_that_waits(cluster):
    host, before = cluster.others(cluster.primary())[0], boots(cluster)
    cluster.on(host, "sh", "-c", "mkdir -p /boot && touch -d '1 year ago' /boot/vmlinuz-9.9")
    assert wait_for(lambda: list(waiting(cluster)) == [host], HANGS) and "vmlinuz-9.9" in waiting(cluster)[host]
    assert command(cluster, "reboot", "--waiting", "--yes").code == 0
    assert [name for name, old, new in zip(cluster.names, before, boots(cluster)) if old != new] == [host]
