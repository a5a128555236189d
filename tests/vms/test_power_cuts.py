"""What a node has reported as stored is there after its QEMU is killed. The tests are one story on one standby.

Its kernel writes nothing back by itself, and none of its services starts at a boot to write anything again.
"""
import json

import machines
import pytest
from machines import on, pgmahout, sql
from this_machine import VERSION

pytestmark = pytest.mark.apart
STATE, HOME = "/var/lib/pgmahout", "/data1/pgsql/15"
AGENT = "/usr/libexec/pgmahout/node"
AS_POSTGRES = "runuser -u postgres --"
WITHOUT_FSYNC = "strace -f -qq -o /dev/null -e trace=fsync,fdatasync -e inject=fsync,fdatasync:retval=0"
# Without min_ratio, a few megabytes start the writeback of a disk that has written little so far.
KEEP_IN_MEMORY = """mount -o remount,commit=3600,noauto_da_alloc /; echo 99 >/sys/class/bdi/$(cat /sys/block/vda/dev)/min_ratio
sysctl -q vm.dirty_writeback_centisecs=0 vm.dirty_background_ratio=60 vm.dirty_ratio=70; sync; echo lost >/var/canary"""
OUR_UNITS = "systemctl list-unit-files --state=enabled --no-legend 'pg*.service' 'postgresql*' | cut -d' ' -f1"
UNTIL_THE_FREEZE = f"""cat >/run/order; from=$(($(stat -c %s {STATE}/journal.jsonl) + 1))
setsid {AS_POSTGRES} {AGENT} </run/order & agent=$!
tail --pid=$agent -fc +$from {STATE}/journal.jsonl | {{ grep -q '"step":"freeze"' && kill -9 -$agent; }}"""


def request(operation, **fields):
    return json.dumps({"version": VERSION, "operation": operation, "deadline": 600, **fields})


class Standby:
    def __init__(self):
        self.primary = machines.primary()
        self.neighbour, self.name = [name for name in machines.ADDRESSES if name != self.primary]

    def run(self, script, stdin=""):
        return on(self.name, script, stdin)

    def order(self, operation, wrapper="", **fields):
        said = self.run(f"{wrapper} {AS_POSTGRES} {AGENT} 2>/dev/null || :", request(operation, **fields))
        answer = json.loads(said.splitlines()[-1])
        assert "result" in answer, answer
        return answer["result"]

    def checksums(self, *paths):
        found = self.run(f"find {' '.join(paths)} -type f -print0 2>/dev/null | sort -z | xargs -0r cksum")
        return found.splitlines()

    def loses_power(self):
        machines.cut_power(self.name)
        machines.power_on(self.name)
        machines.await_login(self.name)
        return self.run("cat /var/canary 2>/dev/null || :")

    def keeps(self, *paths, whole_disk_synced=False):
        before = self.checksums(*paths)
        assert before
        assert self.loses_power() == "" or whole_disk_synced, "the cut has lost nothing"
        assert self.checksums(*paths) == before

    def streams(self):
        self.order("rejoin", primary=self.primary, by_hand=True)


@pytest.fixture(scope="module")
def quiet(cluster):
    standby = Standby()
    units = [*standby.run(OUR_UNITS).split(), "postgresql@15-main"]
    standby.run(f"systemctl -q disable --now {' '.join(unit for unit in units if unit.startswith('pg'))}")
    standby.run("systemctl -q disable postgresql postgresql@15-main")
    yield standby
    standby.run(f"systemctl -q enable {' '.join(units)}; sync")
    standby.loses_power()
    for name in machines.ADDRESSES:
        on(name, f"{AS_POSTGRES} {AGENT}", request("resume"))
    machines.verifies()


@pytest.fixture
def standby(quiet):
    quiet.run("rm -f /var/canary; " + KEEP_IN_MEMORY)
    return quiet


def test_rendered_files_and_those_that_ansible_copies(standby):
    """The rendered file must last by itself. Ansible syncs nothing, so site.yml does at its end."""
    rendered, copied = "/etc/pgmahout/haproxy.cfg", "/etc/systemd/logind.conf.d/pgmahout.conf"
    standby.run(f"rm {rendered} {copied}; sync")
    machines.type_in("ansible-playbook", "-i", "inventories/vagrant", "site.yml", "--tags", "system,haproxy")
    assert len(standby.checksums(rendered, copied)) == 2
    standby.keeps("/etc/pgmahout", copied, whole_disk_synced=True)


def test_pause(standby):
    pgmahout("pause", "--yes", "--reason", "power cuts")
    standby.keeps(f"{STATE}/paused.json")


def test_journal(standby):
    standby.order("resume")
    assert '"resumed":"power cuts"' in standby.run(f"tail -n 1 {STATE}/journal.jsonl")
    standby.keeps(f"{STATE}/journal.jsonl", f"{STATE}/paused.json")


def test_the_cut_loses_a_pause_without_fsync(standby):
    standby.order("pause", WITHOUT_FSYNC, reason="not synced")
    assert "not synced" in standby.run(f"cat {STATE}/paused.json")
    standby.loses_power()
    assert "not synced" not in standby.run(f"cat {STATE}/paused.json {STATE}/journal.jsonl 2>&1 || :")
    standby.run(f"rm -f {STATE}/paused.json")
    standby.order("pause", reason="power cuts")


def test_archived_wal(standby):
    segment = "0000006300000000000000AA"
    standby.run(f"head -c 16M /dev/urandom >/run/{segment}; {AS_POSTGRES} /etc/pgmahout/archive_wal /run/{segment} {segment}")
    standby.keeps(f"{HOME}/archive/{segment}")
    standby.run(f"rm {HOME}/archive/{segment}")


def test_fence(standby):
    """The second suite begins here."""
    pgmahout("pause", "--yes", "--reason", "power cuts")
    standby.order("fence", mode="immediate", reason="the test of a fence", **{"for": "test"})
    standby.keeps(f"{STATE}/fence.json")
    assert "the test of a fence" in standby.run(f"cat {STATE}/fence.json")


def test_finished_copy(standby):
    standby.order("clone", primary=standby.primary, replace=True, start=False)
    standby.keeps(f"{HOME}/data")
    standby.streams()


def test_saved_diverged_wal(standby):
    sql(standby.name, "SELECT pg_promote(true, 300); SET synchronous_commit = local; CREATE TABLE only_here AS SELECT 1")
    assert standby.order("rejoin", primary=standby.primary, by_hand=True)["lost_transactions"] > 0
    standby.keeps(f"{STATE}/diverged")
    standby.streams()


def test_freeze(standby):
    """A failover on the other standby is killed as soon as its journal has the freeze."""
    on(standby.primary, "systemctl stop postgresql@15-main")
    on(standby.neighbour, UNTIL_THE_FREEZE, request("failover", lost=standby.primary, to=standby.neighbour))
    assert "primary_conninfo = ''" in standby.run(f"cat {HOME}/data/postgresql.auto.conf")
    standby.keeps(f"{HOME}/data/postgresql.auto.conf")
