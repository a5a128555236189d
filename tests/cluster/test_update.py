"""A cluster in use gets newer packages by `pgmahout update`: node by node, and again after a bad one.

The newer packages are the hosts' own with a higher version. While a client writes, a release whose server does not
start stops the update at the first standby; the next release is brought to the end, also where a run of dpkg was cut
off. Nothing acknowledged is lost, no two nodes write at once, and clients notice one switchover.
"""

import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest
from failoverlib import health, kinds, watch
from failoverlib.cluster import HANGS, ROOT, STACK, Cluster, wait_for
from failoverlib.newer_packages import CLIENT, MANAGER, SERVER, SOURCE, UNITS, Releases
from failoverlib.operations import REFUSED, Ended, pgmahout
from harness import stories
from ledgerlib import audit, receipts, writers

STEADY_SECONDS = 3.0


class Update:
    """The update of the cluster, step by step."""

    def __init__(self, cluster: Cluster, scratch: Path) -> None:
        self.cluster = cluster
        self.notes = scratch / "notes"
        self.notes.mkdir()
        self.releases = Releases(cluster, scratch)
        self.own = ""  # pgmahout's package, once there is a newer one

    # Helpers of the steps.

    def update(self, *words: str) -> Ended:
        """The command, as from the controller."""
        own = ("--package", self.own) if self.own else ()
        ended = pgmahout(self.cluster, "update", *own, *words, seconds=1800)
        print(ended.said, f"      update {' '.join(words)}: {ended.seconds:.0f} s", sep="\n", flush=True)
        return ended

    def managers(self) -> set[str]:
        """One word for each run of the cluster manager's services."""
        return set(" ".join(self.cluster.everywhere(
            lambda host: self.cluster.on(host, "systemctl", "show", "-P", "InvocationID", *UNITS))).split())

    def installed(self, package: str) -> set[str]:
        return set(self.cluster.everywhere(
            lambda host: self.cluster.on(host, "dpkg-query", "-W", "-f", "${Status} ${Version}", package)))

    def timeline(self) -> int:
        """One more for each change of the primary."""
        return int(self.cluster.sql(self.cluster.primary(),
                                    "SELECT ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int"))

    @contextmanager
    def in_use(self, name: str) -> Iterator[None]:
        """Clients write meanwhile, one by each route: nothing is lost, and only the primary accepts writes."""
        notes = self.notes / name
        notes.mkdir(parents=True)
        servers = ",".join(node.address for node in self.cluster.nodes)
        others = {"port5000": (self.cluster.vip, 5000), "servers": (servers, 5432)}
        with ExitStack() as writing:
            for way, (host, port) in others.items():
                writing.enter_context(watch.writer(self.cluster, notes / way, f"{name}-{way}", host, port))
            yield from self._watched(notes, name)
        for way in others:
            self._kept(receipts.read(notes / way), f"{name}-{way}", way)

    def _watched(self, notes: Path, name: str) -> Iterator[None]:
        with watch.Watch(self.cluster, notes, name) as load:
            assert wait_for(lambda: (notes / "receipts").exists() and load.writing_since(0, STEADY_SECONDS), HANGS), \
                "no writes to begin with"
            yield
            ended = time.monotonic()
            assert wait_for(lambda: load.writing_since(ended, STEADY_SECONDS), HANGS), "no writes afterwards"
            told, samples = load.receipts(), load.samples()
        self._kept(told, name, STACK)
        beside = writers.two_writers(samples)
        assert not beside, f"two writers: {', '.join(map(str, beside))}"

    def _kept(self, told: receipts.Receipts, run_name: str, way: str) -> None:
        rows = self.cluster.psql(self.cluster.primary(), "ledger", audit.STATEMENT.format(run=run_name))
        lost = set(told.acknowledged) - {int(line) for line in rows.splitlines()}
        gaps = ", ".join(f"{gap.seconds:.2f} s" for gap in told.outages())
        print(f"      {way}: {len(told.acknowledged)} acknowledged, {len(lost)} lost; gaps: {gaps or 'none'}",
              flush=True)
        assert not lost, f"{len(lost)} acknowledged rows lost"

    # The steps.

    def finds_nothing_newer(self) -> None:
        self.releases.open_source()
        ended = self.update("--yes")
        assert ended.code == 0 and "all nodes run the latest packages" in ended.said, f"it ended with {ended.code}"

    def a_bad_release_stops_at_the_first_standby(self) -> None:
        """The other nodes keep serving with their old packages."""
        self.releases.publish((SERVER, CLIENT), "bad", broken=True)
        primary, timeline = self.cluster.primary(), self.timeline()
        with self.in_use("bad"):
            ended = self.update("--yes")
        assert ended.code not in (0, REFUSED), f"it ended with {ended.code}"
        got_it = [host for host in self.cluster.names if "+bad" in self.cluster.on(
            host, "dpkg-query", "-W", "-f", "${Version}", SERVER)]
        assert len(got_it) == 1 and got_it != [primary], f"the bad release is on {got_it}"
        assert got_it[0] in ended.said.split("pgmahout:")[-1], f"it does not name {got_it[0]}"
        assert (self.cluster.primary(), self.timeline()) == (primary, timeline), "the primary was changed"

    def the_next_release_goes_on_there(self) -> None:
        """Also where a run of dpkg was cut off meanwhile. Clients notice one switchover."""
        self.releases.publish((SERVER, CLIENT, *MANAGER), "good")
        self.own = str(self.releases.make(next((ROOT / "build/release").glob("pgmahout-node_*.deb")), "good"))
        self.cluster.configure(f"pgmahout_package: {self.own}\n")
        primary, timeline = self.cluster.primary(), self.timeline()
        other = self.cluster.others(primary)[-1]
        self.cluster.on(other, "sh", "-c", f"dpkg --unpack {SOURCE}/{CLIENT}_*+good_*.deb", seconds=120)
        managers = self.managers()
        with self.in_use("good"):
            ended = self.update("--yes")
        assert ended.code == 0, f"it ended with {ended.code}"
        assert self.timeline() == timeline + 1, "the primary was not changed just once"
        assert managers and not managers & self.managers(), "a service of the cluster manager was not restarted"
        for package in (SERVER, CLIENT, *MANAGER, "pgmahout-node"):
            versions = self.installed(package)
            assert len(versions) == 1 and all("+good" in each and "ok installed" in each for each in versions), package
        wrong = health.wait_healthy(self.cluster, HANGS)
        assert not wrong, f"not well: {'; '.join(wrong)}"

    def nothing_is_left_to_do(self) -> None:
        ended = self.update("--yes", "--json")
        assert ended.code == 0 and ended.document()["nothing_to_do"], f"it ended with {ended.code}"


@pytest.fixture(scope="module")
def update(cluster, tmp_path_factory):
    return Update(cluster, tmp_path_factory.mktemp("update"))


@stories(update=(kinds.INITIAL, (
    Update.finds_nothing_newer, Update.a_bad_release_stops_at_the_first_standby,
    Update.the_next_release_goes_on_there, Update.nothing_is_left_to_do)))
def test_update(update, step):
    step(update)
