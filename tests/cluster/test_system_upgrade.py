"""From Debian 12 to 13, node by node, by the commands of the manual. The tests are one story.

glibc 2.39 has changed the order of Thai, and not that of German.
"""
import re
import shutil

import pytest
from failoverlib import kinds, lab, site, watch
from failoverlib.cluster import HANGS, ROOT, wait_for
from failoverlib.initial import InitialCluster
from failoverlib.operations import REFUSED, pgmahout
from lablib import disk, images
from lablib.lab import Lab
from lablib.systems import SYSTEM
from ledgerlib import audit, receipts
from steps import changed, is_healthy

SETTINGS = """pgmahout_monitoring: "off"
pgmahout_databases:
  - {name: ledger, owner: ledger}
  - {name: thai, locale: th_TH.UTF-8}
  - {name: german, locale: de_DE.UTF-8}
"""
WORDS = """CREATE TABLE words AS SELECT n, chr(n) || 'a' AS word, to_jsonb(chr(n) || 'a') AS document FROM generate_series(33, 383) AS n;
CREATE UNIQUE INDEX by_word ON words (word);
CREATE INDEX by_document ON words (document);
CREATE INDEX by_number ON words (n);
CREATE INDEX by_icu ON words (word COLLATE "de-x-icu")"""
FOUND_BY_INDEX = """SET enable_seqscan = off; SET enable_hashjoin = off; SET enable_mergejoin = off;
SELECT count(*) FROM generate_series(33, 383) AS i WHERE EXISTS (SELECT FROM words WHERE word = chr(i) || 'a')"""
# A server in single-user mode would end its statement at this line end.
ODD_LOCALE = r"CREATE COLLATION odd (provider = icu, locale = E'de\n'); CREATE TABLE odd (word text COLLATE odd)"
FILES = "SELECT relname, relfilenode FROM pg_class WHERE relname ~ '^by_'"
(UPGRADE_HOST,) = re.findall(r"```sh\n(.*?)```", (ROOT / "docs/operating-system.md").read_text("utf-8"), re.S)
FIRST, SECOND, THIRD = "postgres1", "postgres2", "postgres3"


def with_words(cluster):
    kinds.deploy(cluster)
    for database in ("thai", "german"):
        cluster.psql(FIRST, database, WORDS)


pytestmark = pytest.mark.cluster(kinds.Kind(lambda: InitialCluster(settings=SETTINGS), with_words, "sorted",
                                            ("tests/cluster/test_system_upgrade.py",)))


def as_root(cluster, host, script):
    cluster.on(host, "sh", "-ec", f"PATH=$PATH:/usr/sbin:/sbin\n{script}", seconds=1500)


def upgrade_host(cluster, host):
    changed(cluster, "fence", host)
    as_root(cluster, host, "echo 'deb [trusted=yes] file:/srv/shared/bookworm ./' >/etc/apt/sources.list.d/debian.list\n" + UPGRADE_HOST)
    assert cluster.on(host, "cat", "/etc/debian_version").startswith("13")
    cluster.on(host, "sync")
    cluster.lab("kill", host)
    cluster.lab("boot", host)
    assert wait_for(lambda: pgmahout(cluster, "unfence", host, "--yes").code == 0, HANGS, 2)
    is_healthy(cluster)


def expect_findings(cluster, expected):
    found = {}

    def are_found():
        found.clear()
        found.update({each["node"]: each["id"] for each in pgmahout(cluster, "status", "--json").document()["findings"]
                      if each["id"].startswith("sorting.")})
        return found == expected

    assert wait_for(are_found, HANGS, 2), found


def found_by_index(cluster, host):
    """The server's own warning comes first."""
    return int(cluster.psql(host, "thai", FOUND_BY_INDEX).split()[-1])


def refusal(cluster, *words):
    ended = pgmahout(cluster, *words, "--yes")
    print(ended.said, flush=True)
    assert ended.code == REFUSED
    return " ".join(ended.said.split())


def test_status_names_the_upgraded_standby(cluster):
    shutil.copytree(images.upgrades("debian13", cluster.on(THIRD, "cat", "/var/lib/dpkg/status")),
                    disk.shared(Lab(cluster.name)) / "trixie", dirs_exist_ok=True)
    expect_findings(cluster, {})
    upgrade_host(cluster, SECOND)
    expect_findings(cluster, {SECOND: "sorting.differs"})
    assert found_by_index(cluster, SECOND) < found_by_index(cluster, FIRST)


def test_such_a_host_cannot_join_unawares(cluster):
    cluster.psql(FIRST, "german", ODD_LOCALE)
    as_root(cluster, SECOND, f"systemctl stop pgmahout-heal pgmahout-guard {cluster.unit}; rm -r {SYSTEM.home}/data")
    said = refusal(cluster, "clone", SECOND)
    assert "th_TH.UTF-8 (libc) is 2.41 here and 2.36" in said and "icu" not in said
    cluster.psql(FIRST, "german", "DROP TABLE odd; DROP COLLATION odd")
    changed(cluster, "clone", SECOND, "--allow-other-sorting")
    as_root(cluster, SECOND, "systemctl start pgmahout-heal pgmahout-guard")
    is_healthy(cluster)


def test_a_failover_passes_it_over(cluster):
    assert "--allow-other-sorting" in refusal(cluster, "switchover", "--to", SECOND)
    cluster.lab("kill", FIRST)
    assert cluster.primary() == THIRD
    cluster.lab("boot", FIRST)
    is_healthy(cluster)


def test_with_only_such_standbys_a_failover_waits(cluster):
    upgrade_host(cluster, FIRST)
    expect_findings(cluster, {FIRST: "sorting.differs", SECOND: "sorting.differs"})
    cluster.forget_changes()
    cluster.lab("kill", THIRD)
    assert not wait_for(cluster.primaries, 25)
    assert "--allow-other-sorting" in refusal(cluster, "failover")
    cluster.lab("boot", THIRD)
    is_healthy(cluster)
    assert cluster.primary() == THIRD


def test_only_the_indexes_that_are_out_of_order_are_rebuilt(cluster, tmp_path):
    def files():
        return {f"{database} {row}" for database in ("thai", "german")
                for row in re.findall(r"by_\S+", cluster.psql(SECOND, database, FILES))}

    before = files()
    with watch.writer(cluster, tmp_path / "notes", "reindex", cluster.vip, 5000):
        changed(cluster, "switchover", "--to", SECOND, "--allow-other-sorting")
        expect_findings(cluster, {SECOND: "sorting.changed"})
        print(changed(cluster, "reindex").said, flush=True)
    assert {each.partition("|")[0] for each in files() - before} == {"thai by_word", "thai by_document"}
    assert found_by_index(cluster, SECOND) == 351
    rows = cluster.psql(SECOND, "ledger", audit.STATEMENT.format(run="reindex"))
    assert set(receipts.read(tmp_path / "notes").acknowledged) <= {int(row) for row in rows.split()}
    expect_findings(cluster, {THIRD: "sorting.differs"})


def test_the_last_node_follows(cluster):
    upgrade_host(cluster, THIRD)
    expect_findings(cluster, {})


def test_pgpool_follows(cluster):
    cluster.everywhere(lambda host: as_root(cluster, host, "apt-mark unhold pgpool2 libpgpool2"))
    cluster.configure('pgmahout_pgpool_version: "4.6"\n')
    lab.play_site(cluster)
    site.verified(cluster)
