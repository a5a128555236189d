"""A cluster that an old release has made, in use, becomes today's by one site.yml. tests/life has the later ones.

The release is built from its commit and deploys bare hosts with its own inventory, playbooks and package.
Today's site.yml then runs with the same inventory while a client writes: nothing acknowledged is lost, no two
nodes write at once, and the second run changes nothing.
"""

import shutil
import time
from functools import partial
from pathlib import Path

import pytest
from failoverlib import health, kinds, site, watch
from failoverlib.cluster import HANGS, INVENTORY, NAME, Cluster, run, wait_for
from failoverlib.lab import play_site
from failoverlib.operations import PGMAHOUT, Ended, pgmahout
from failoverlib.release import RELEASES, built, command, deploy
from harness import stories
from ledgerlib import audit, writers

STEADY_SECONDS = 3.0
# The checks that compare no rendered file, so they hold whichever version has deployed the nodes.
OF_ANY_VERSION = ("node.answers", "node.fence", "node.gate", "failover.paused", "postgresql.answers", "postgresql.version",
                  "postgresql.one_primary", "postgresql.system_identifier", "postgresql.timeline", "postgresql.streaming",
                  "postgresql.slots", "postgresql.lag", "postgresql.synchronous", "postgresql.checksums")


class Upgrade:
    """The upgrade of a cluster that the release has created."""

    def __init__(self, release: Path, cluster: Cluster, notes: Path) -> None:
        self.release = release
        self.cluster = cluster
        self.notes = notes

    def is_made_by_the_release(self) -> None:
        """Three bare hosts, its playbooks, its package."""
        deploy(self.release, self.cluster)

    def understands_the_nodes(self, program: Path) -> None:
        done = run(*self.cluster.argv("run", "--", program, "verify", "--json", "-i", self.cluster.inventory))
        checks = Ended(done.returncode, done.stdout, 0).document().get("checks", [])
        passed = {check["id"] for check in checks if check["verdict"] == "ok"}
        wrong = [name for name in OF_ANY_VERSION if name not in passed]
        assert not wrong, f"not ok: {', '.join(wrong)}\n{done.stdout}"

    def todays_verify_understands_the_release(self) -> None:
        self.understands_the_nodes(PGMAHOUT)

    def released_verify_understands_today(self) -> None:
        self.understands_the_nodes(command(self.release))

    def becomes_todays_in_use(self) -> None:
        """Today's site.yml, while a client writes through the virtual IP."""
        cluster = self.cluster
        watch.make_tables(cluster)
        with watch.Watch(cluster, self.notes, "upgrade") as load:
            assert wait_for(lambda: (self.notes / "receipts").exists() and load.writing_since(0, STEADY_SECONDS), HANGS), \
                "no writes to begin with"
            play_site(cluster)
            ended = time.monotonic()
            assert wait_for(lambda: load.writing_since(ended, STEADY_SECONDS), HANGS), "no writes after the upgrade"
            receipts, samples = load.receipts(), load.samples()
        rows = cluster.psql(cluster.primary(), "ledger", audit.STATEMENT.format(run="upgrade"))
        lost = set(receipts.acknowledged) - {int(line) for line in rows.splitlines()}
        print(f"      longest gap {receipts.longest().seconds:.2f} s, {len(receipts.acknowledged)} "
              f"acknowledged, {len(lost)} lost", flush=True)
        assert not lost, f"{len(lost)} acknowledged rows lost"
        beside = writers.two_writers(samples)
        assert not beside, f"two writers: {', '.join(map(str, beside))}"

    def is_whole_afterwards(self) -> None:
        """Every node is healthy, and runs today's package."""
        wrong = health.wait_healthy(self.cluster, HANGS)
        assert not wrong, f"not well: {'; '.join(wrong)}"
        today = pgmahout(self.cluster, "--version").said
        for host in self.cluster.names:
            assert self.cluster.on(host, "pgmahout", "--version") == today.strip(), f"{host} runs another one"

    def changes_nothing_more(self) -> None:
        """The second run of today's site.yml."""
        site.second_run_changes_nothing(self.cluster)


STEPS = (Upgrade.is_made_by_the_release, Upgrade.todays_verify_understands_the_release, Upgrade.becomes_todays_in_use,
         Upgrade.is_whole_afterwards, Upgrade.released_verify_understands_today, Upgrade.changes_nothing_more)


def with_the_inventory_of(version: str) -> Cluster:
    shutil.copytree(built(RELEASES[version]) / "inventories/lab", INVENTORY)
    cluster = Cluster(NAME, INVENTORY)
    cluster.configure()
    return cluster


@pytest.fixture(scope="module")
def upgrade(cluster, story_name, tmp_path_factory):
    return Upgrade(built(RELEASES[story_name]), cluster, tmp_path_factory.mktemp("notes"))


@stories(**{version: (kinds.Kind(partial(with_the_inventory_of, version)), STEPS) for version in ("0.1.0", "0.2.0")})
def test_upgrade(upgrade, step):
    step(upgrade)
