"""Nodes come and go in the lab, by playbooks and under load: nothing acknowledged is lost.

The lab has four hosts all the time; the cluster has three or four of them. The steps of a story build upon each other.
"""

import re
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from failoverlib import health, kinds, lab, watch
from failoverlib.cluster import STACK, Cluster, Node, wait_for
from failoverlib.operations import pgmahout
from harness import stories
from lablib.systems import SYSTEM
from ledgerlib import audit
from ledgerlib.receipts import lines

FOUR_HOSTS = kinds.Kind(lambda: kinds.reference(hosts=4))
NEW = "postgres4"
# An in-place restart of the primary takes longer than the fast profile tolerates.
SETTINGS = "---\npgmahout_failover_profile: balanced\n"
RECAP = re.compile(r"^(\S+)\s+: ok=\d+\s+changed=(\d+)\s+unreachable=\d+\s+failed=\d+", re.M)
HEAL_SECONDS = 120
STEADY_SECONDS = 3.0
# A dry run and a refusal must leave these files alone. Patroni rewrites the names of the synchronous
# standbys by itself, when one comes or goes.
FILES = """
find /etc/pgmahout /etc/pgpool2 /etc/postgresql /etc/systemd/system /etc/sudoers.d \
  /var/lib/postgresql/.ssh /var/lib/postgresql/.pgpass /var/lib/postgresql/.pcppass \
  -type f ! -name patroni.conf -exec sha256sum {} + 2>/dev/null
find /etc/postgresql -name patroni.conf 2>/dev/null | while read -r file; do
  echo "$(grep -v '^synchronous_standby_names ' "$file" | sha256sum) $file"
done
echo "$(dpkg -l | sha256sum) packages"
"""
# Compared as well where no guard has a reason to restart anything.
STARTS = f"""
for unit in {SYSTEM.unit} pgpool2 pgmahout-patroni pgmahout-etcd pgmahout-guard pgmahout-heal; do
  echo $unit $(systemctl show -p ActiveEnterTimestampMonotonic -p ActiveState $unit 2>/dev/null)
done; :
"""


class Nodes:
    """The lab's hosts, and the cluster of those that are in the inventory."""

    def __init__(self, cluster: Cluster, notes: Path) -> None:
        self.cluster = cluster
        self.hosts = cluster.nodes
        self.notes = notes
        (cluster.inventory / "group_vars/postgres/zzz_nodes.yml").write_text(SETTINGS,
                                                                            encoding="utf-8")

    def write(self, *names: str) -> None:
        """The inventory has these, in this order."""
        address = {host.name: host.address for host in self.hosts}
        self.cluster.nodes = tuple(Node(name, address[name], number)
                                   for number, name in enumerate(names))
        self.cluster.names = names
        self.cluster.configure()

    def write_without(self, gone: str) -> None:
        self.write(*self.cluster.others(gone))

    def state(self, script: str) -> set[str]:
        """Asks every running host, also those outside the inventory. Each line begins with its host."""
        names = [host.name for host in self.hosts]
        answers = self.cluster.everywhere(lambda host: self.cluster.try_on(
            host, "sh", "-c", script, seconds=30), names)
        return {f"{host}: {line}" for host, said in zip(names, answers) for line in said.splitlines()}

    def expect_unchanged(self, script: str, before: set[str], what: str) -> None:
        differing = sorted(before ^ self.state(script))
        assert not differing, f"{what} changed something: {differing[:10]}"

    def play(self, playbook: str, *options: str) -> tuple[int, str]:
        done = lab.run_playbook(self.cluster, playbook, *options)
        return done.returncode, done.stdout

    def run(self, playbook: str, *options: str) -> None:
        code, _ = self.play(playbook, *options)
        assert code == 0, f"{playbook} ended with {code}"

    def run_changing_nothing(self, playbook: str, *options: str) -> None:
        code, said = self.play(playbook, *options)
        changed = {host: count for host, count in RECAP.findall(said) if count != "0"}
        assert code == 0 and not changed, f"{playbook} ended with {code}, changed on {changed}"

    def dry_run(self, playbook: str, *options: str) -> None:
        """It says that something would be changed, and changes nothing."""
        before = self.state(FILES + STARTS)
        code, said = self.play(playbook, "--check", "--diff", *options)
        changed = [host for host, count in RECAP.findall(said) if count != "0"]
        assert code == 0 and bool(changed), f"{playbook} --check ended with {code}, would change {changed}"
        self.expect_unchanged(FILES + STARTS, before, f"{playbook} --check")

    def refused(self, word: str, playbook: str, *options: str) -> None:
        before = self.state(FILES)
        code, said = self.play(playbook, *options)
        # The lines of a message are folded.
        assert code != 0 and word in " ".join(said.split()), f"{playbook} {options} ended with {code} and without \"{word}\""
        self.expect_unchanged(FILES, before, f"{playbook} {options} was refused and")

    def under_load(self, what: str, action: Callable[[], None]) -> None:
        """Runs the action while a client writes; every acknowledged row must be there afterwards."""
        directory = self.notes / f"{what}-{time.time():.0f}"
        directory.mkdir(parents=True)
        watch.make_tables(self.cluster)
        with watch.Watch(self.cluster, directory, directory.name, reads=True) as load:
            assert wait_for(lambda: (directory / "receipts").exists() and load.writing_since(0, STEADY_SECONDS), 30), \
                "no writes through the virtual IP to begin with"
            action()
            assert wait_for(lambda: load.writing_since(0, STEADY_SECONDS), 60), "no writes through the virtual IP in the end"
            receipts, reads = load.receipts(), load.receipts("read")
        found = self.audit(directory.name, receipts.acknowledged)
        print(f"      {what}: longest gap {receipts.longest().seconds:.2f} s, "
              f"{len(receipts.acknowledged)} acknowledged, {found}", flush=True)
        print("\n".join(["      writes:", *lines(receipts), "      reads:", *lines(reads)]), flush=True)
        failed = reads.failed_again()
        assert bool(reads.acknowledged) and not failed, \
            f"{what}: {len(reads.acknowledged)} reads, {len(failed)} of them failed again"
        assert not found.lost and not found.duplicates and not found.stray, f"{what}: {found}"

    def audit(self, run_name: str, promised: dict[int, float]) -> audit.Audit:
        statement = audit.STATEMENT.format(run=run_name)
        answers = self.cluster.everywhere(
            lambda host: [int(line) for line in
                          self.cluster.psql(host, "ledger", statement).splitlines()])
        return audit.judge(promised, self.cluster.primary(),
                           dict(zip(self.cluster.names, answers)))

    def expect_well(self) -> None:
        wrong = health.wait_healthy(self.cluster, HEAL_SECONDS)
        assert not wrong, f"not well: {'; '.join(wrong)}"
        ended = pgmahout(self.cluster, "verify", "--settle", "30")
        print(ended.said, flush=True)
        assert ended.code == 0, f"verify ended with {ended.code}"

    def bystander(self) -> str:
        """A standby that does not lead."""
        return self.cluster.others(self.cluster.primary(), self.cluster.leader())[0]


# A fourth one.

def three_of_four_hosts(nodes: Nodes) -> None:
    nodes.write("postgres1", "postgres2", "postgres3")
    nodes.run("site.yml")
    nodes.expect_well()


def adding_is_refused_where_it_must_be(nodes: Nodes) -> None:
    nodes.refused("name one with -e node=NAME", "playbooks/add_node.yml", "-e", f"node={NEW}")
    nodes.write("postgres1", NEW, "postgres2", "postgres3")
    nodes.refused("would get another number", "playbooks/add_node.yml", "-e", f"node={NEW}")
    nodes.write("postgres1", "postgres2", "postgres3", NEW)


def dry_run_of_adding(nodes: Nodes) -> None:
    nodes.dry_run("playbooks/add_node.yml", "-e", f"node={NEW}")


def adding_under_load(nodes: Nodes) -> None:
    nodes.write("postgres1", "postgres2", "postgres3")

    def add() -> None:
        nodes.write("postgres1", "postgres2", "postgres3", NEW)
        nodes.run("playbooks/add_node.yml", "-e", f"node={NEW}")

    nodes.under_load("add", add)
    nodes.expect_well()


def adding_again_changes_nothing(nodes: Nodes) -> None:
    nodes.run_changing_nothing("playbooks/add_node.yml", "-e", f"node={NEW}")


# A machine that was destroyed.

def unknown_machine_is_refused(nodes: Nodes) -> None:
    """The machine has a new host key that the user has not confirmed yet."""
    lost = nodes.bystander()
    nodes.notes.joinpath("lost").write_text(lost, encoding="ascii")
    nodes.cluster.lab("renew", lost)
    nodes.refused("REMOTE HOST IDENTIFICATION HAS CHANGED", "playbooks/replace_node.yml", "-e",
                  f"node={lost}")
    nodes.cluster.lab("pin")


def dry_run_of_replacing(nodes: Nodes) -> None:
    nodes.dry_run("playbooks/replace_node.yml", "-e", f"node={_lost(nodes)}")


def replacing_under_load(nodes: Nodes) -> None:
    lost = _lost(nodes)
    watched, everybody = nodes.cluster.others(lost), nodes.cluster.names
    nodes.write(*watched)

    def replace() -> None:
        nodes.write(*everybody)
        nodes.run("playbooks/replace_node.yml", "-e", f"node={lost}")

    nodes.under_load("replace", replace)
    nodes.expect_well()


def _lost(nodes: Nodes) -> str:
    return nodes.notes.joinpath("lost").read_text(encoding="ascii")


def keys_of_the_old_machine_are_forgotten(nodes: Nodes) -> None:
    for host in nodes.cluster.names:
        keys = nodes.cluster.on(host, "cat", "/var/lib/postgresql/.ssh/authorized_keys")
        count = len(re.findall(r"command=", keys))
        assert count == len(nodes.cluster.names), f"{host} lets {count} keys of nodes in"


def replacing_again_changes_nothing(nodes: Nodes) -> None:
    nodes.run_changing_nothing("playbooks/replace_node.yml", "-e", f"node={_lost(nodes)}")


# A dead one in the middle: the others get other numbers.

def all_four_hosts(nodes: Nodes) -> None:
    nodes.run("site.yml")
    nodes.expect_well()


def forgetting_is_refused_where_it_must_be(nodes: Nodes) -> None:
    cluster = nodes.cluster
    gone = next(name for name in cluster.names[1:-1] if name != cluster.primary())
    nodes.notes.joinpath("gone").write_text(gone, encoding="ascii")
    words = ("playbooks/remove_node.yml", "-e", f"node={gone}", "-e", f"confirm={gone}")
    nodes.refused("is in the group postgres", *words)
    nodes.write_without(gone)
    nodes.refused("remove_node.yml", "site.yml")
    nodes.refused("type its name", *words[:3], "-e", "confirm=postgres1")
    nodes.refused("answers and was not stopped", *words)
    nodes.refused("answers and was not stopped", *words, "-e", "node_is_gone=true")
    cluster.lab("kill", gone)
    nodes.refused("node_is_gone=true", *words)


def _words_for_the_gone(nodes: Nodes) -> tuple[str, ...]:
    gone = nodes.notes.joinpath("gone").read_text(encoding="ascii")
    return ("playbooks/remove_node.yml", "-e", f"node={gone}", "-e", f"confirm={gone}", "-e",
            "node_is_gone=true")


def dry_run_of_removing_the_dead(nodes: Nodes) -> None:
    nodes.dry_run(*_words_for_the_gone(nodes))


def removing_the_dead_under_load(nodes: Nodes) -> None:
    nodes.under_load("remove-dead", lambda: nodes.run(*_words_for_the_gone(nodes)))
    nodes.expect_well()


def removing_the_dead_again_changes_nothing(nodes: Nodes) -> None:
    nodes.run_changing_nothing(*_words_for_the_gone(nodes))


def a_former_node_is_added(nodes: Nodes) -> None:
    gone = nodes.notes.joinpath("gone").read_text(encoding="ascii")
    nodes.cluster.lab("renew", gone)
    nodes.cluster.lab("pin")
    nodes.write(*nodes.cluster.names, gone)
    nodes.run("playbooks/add_node.yml", "-e", f"node={gone}")
    nodes.expect_well()


# Removing a live node.

def retiring_is_refused_where_it_must_be(nodes: Nodes) -> None:
    primary, leaving = nodes.cluster.primary(), nodes.bystander()
    nodes.notes.joinpath("leaving").write_text(leaving, encoding="ascii")
    nodes.refused("switchover", "playbooks/retire_node.yml", "-e", f"node={primary}", "-e",
                  f"confirm={primary}")
    nodes.refused("type its name", "playbooks/retire_node.yml", "-e", f"node={leaving}")


def _leaving(nodes: Nodes) -> tuple[str, ...]:
    leaving = nodes.notes.joinpath("leaving").read_text(encoding="ascii")
    return "-e", f"node={leaving}", "-e", f"confirm={leaving}"


def dry_run_of_retiring(nodes: Nodes) -> None:
    nodes.dry_run("playbooks/retire_node.yml", *_leaving(nodes))


def retiring_and_removing_under_load(nodes: Nodes) -> None:
    words = _leaving(nodes)

    def leave() -> None:
        nodes.run("playbooks/retire_node.yml", *words)
        nodes.run_changing_nothing("playbooks/retire_node.yml", *words)
        nodes.write_without(nodes.notes.joinpath("leaving").read_text(encoding="ascii"))
        nodes.dry_run("playbooks/remove_node.yml", *words)
        nodes.run("playbooks/remove_node.yml", *words)

    nodes.under_load("remove", leave)
    nodes.expect_well()


# Credentials that would give that machine access to the cluster, or the cluster's nodes access to it.
REMAINS = """
cd /var/lib/postgresql
ls .pgpass .pcppass .pgpoolkey .ssh/id_* .ssh/known_hosts /etc/pgpool2/pool_passwd /etc/pgpool2/pcp.conf \
  /etc/pgpool2/pgpool.conf /etc/pgmahout/pgpool-restart.conf /etc/sudoers.d/pgmahout \
  /etc/pgmahout/tls/member.pem /etc/pgmahout/tls/etcd.pem 2>/dev/null
grep libexec .ssh/authorized_keys; :
"""


def nobody_trusts_the_removed(nodes: Nodes) -> None:
    """Nor does it trust them."""
    leaving = nodes.notes.joinpath("leaving").read_text(encoding="ascii")
    remains = nodes.cluster.on(leaving, "sh", "-c", REMAINS).split()
    assert not remains, f"{leaving} still has {remains}"
    for host in nodes.cluster.names:
        trusted = nodes.cluster.on(host, "cat", "/var/lib/postgresql/.ssh/authorized_keys")
        assert f"@{leaving}" not in trusted, f"{host} lets {leaving} in"


def removing_again_changes_nothing(nodes: Nodes) -> None:
    nodes.run_changing_nothing("playbooks/remove_node.yml", *_leaving(nodes))


def the_last_three_of_etcd_stay(nodes: Nodes) -> None:
    standby = nodes.bystander()
    nodes.refused("needs 3 nodes", "playbooks/retire_node.yml", "-e", f"node={standby}", "-e",
                  f"confirm={standby}")


# All of them.

def verified_and_restarted(nodes: Nodes) -> None:
    primary = nodes.cluster.primary()
    nodes.run_changing_nothing("playbooks/verify.yml")
    nodes.run_changing_nothing("playbooks/rolling_restart.yml")
    nodes.under_load("restart",
                     lambda: nodes.run("playbooks/rolling_restart.yml", "-e", "nodes=all"))
    assert nodes.cluster.primary() != primary, "the primary did not give its place away"
    nodes.expect_well()


@pytest.fixture(scope="module")
def nodes(cluster, tmp_path_factory):
    return Nodes(cluster, tmp_path_factory.mktemp("notes"))


@stories(adding=(FOUR_HOSTS, (three_of_four_hosts, adding_is_refused_where_it_must_be, dry_run_of_adding, adding_under_load,
                              adding_again_changes_nothing)),
         replacing=(FOUR_HOSTS, (three_of_four_hosts, unknown_machine_is_refused, dry_run_of_replacing, replacing_under_load,
                                 keys_of_the_old_machine_are_forgotten, replacing_again_changes_nothing, verified_and_restarted)),
         forgetting=(FOUR_HOSTS, (all_four_hosts, forgetting_is_refused_where_it_must_be, dry_run_of_removing_the_dead,
                                  removing_the_dead_under_load, removing_the_dead_again_changes_nothing, a_former_node_is_added)),
         retiring=(FOUR_HOSTS, (all_four_hosts, retiring_is_refused_where_it_must_be, dry_run_of_retiring,
                                retiring_and_removing_under_load, nobody_trusts_the_removed, removing_again_changes_nothing,
                                *([the_last_three_of_etcd_stay] if STACK == "patroni" else []))))
def test_nodes(nodes, step):
    step(nodes)
