"""A node goes from Debian 12 to 13 by the commands of the manual. The tests are one story.

glibc 2.39 has changed the order of Thai, and not that of German.
"""
import re
import shutil

import pytest
from failoverlib import kinds, watch
from failoverlib.cluster import HANGS, ROOT, wait_for
from failoverlib.operations import REFUSED, pgmahout
from lablib import disk, images
from lablib.lab import Lab
from ledgerlib import audit, receipts
from steps import changed, is_healthy

SETTINGS = """pgmahout_databases:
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
FILES = "SELECT relname, relfilenode FROM pg_class WHERE relname ~ '^by_'"
(UPGRADE_HOST,) = re.findall(r"```sh\n(.*?)```", (ROOT / "docs/updates.md").read_text("utf-8"), re.S)
FIRST, SECOND, THIRD = "postgres1", "postgres2", "postgres3"


def with_words(cluster):
    cluster.configure(SETTINGS)
    assert pgmahout(cluster, "apply", seconds=600).code == 0
    for database in ("thai", "german"):
        cluster.psql(cluster.primary(), database, WORDS)
    if cluster.primary() != FIRST:
        changed(cluster, "switchover", "--to", FIRST)
    cluster.forget_changes()


pytestmark = pytest.mark.cluster(kinds.INITIAL)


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
    with_words(cluster)
    shutil.copytree(images.upgrades("debian13", cluster.on(THIRD, "cat", "/var/lib/dpkg/status")),
                    disk.shared(Lab(cluster.name)) / "trixie", dirs_exist_ok=True)
    expect_findings(cluster, {})
    upgrade_host(cluster, SECOND)
    expect_findings(cluster, {SECOND: "sorting.differs"})
    assert found_by_index(cluster, SECOND) < found_by_index(cluster, FIRST)


def test_a_failover_passes_it_over(cluster):
    assert "--allow-other-sorting" in refusal(cluster, "switchover", "--to", SECOND)
    cluster.lab("kill", FIRST)
    assert cluster.primary() == THIRD
    cluster.lab("boot", FIRST)
    is_healthy(cluster)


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
    expect_findings(cluster, {FIRST: "sorting.differs", THIRD: "sorting.differs"})
