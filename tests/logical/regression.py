"""The database that PostgreSQL's own regression tests leave behind, and what pg_dump says of it."""
import re
import shutil
import tempfile
from pathlib import Path

from application import CONTENTS, feed
from failoverlib.cluster import AS_POSTGRES, run
from lablib import disk, images
from lablib.lab import Lab
from lablib.systems import CHOSEN
from subscribers import must
from upgrades import NEW

NAME = "regression"


def sources(major):
    """src/test/regress of Debian's source package."""
    place = images.CACHE_ROOT / f"regress-{major}"
    if not place.exists():
        with tempfile.TemporaryDirectory(dir=images.CACHE_ROOT) as name:
            scratch = Path(name)
            (scratch / "lists/partial").mkdir(parents=True)
            (scratch / "sources.list").write_text("".join(
                f"deb-src [signed-by={images.keyring(CHOSEN)}] {uri} {suite} main\n" for uri, suite, _ in images.sources(CHOSEN)), "utf-8")
            apt = (f"apt-get -q -o Dir::Etc::sourcelist={name}/sources.list -o Dir::Etc::sourceparts=- -o Dir::State::lists={name}/lists"
                   f" -o Dir::Cache={name} -o APT::Sandbox::User=root")
            must("sh", "-ec", f"cd {name}; {apt} update; {apt} source --download-only postgresql-{major};"
                              " tar -xf *.orig.tar.* --strip-components=3 --wildcards '*/src/test/regress'")
            (scratch / "regress").rename(place)
    return place


def install(cluster, major):
    """Debian ships no regress.so, so the tests of functions in C fail, and leave nothing."""
    files = disk.shared(Lab(cluster.name)) / "regress"
    shutil.copytree(sources(major), files)
    must("chmod", "-R", "a+rwX", files)
    said = run(*cluster.argv("exec", cluster.primary(), "--", *AS_POSTGRES, "env", "-C", "/srv/shared/regress",
                             "PGOPTIONS=-c synchronous_commit=off", f"/usr/lib/postgresql/{major}/lib/pgxs/src/test/regress/pg_regress",
                             f"--bindir=/usr/lib/postgresql/{major}/bin", "--schedule=parallel_schedule", "--max-connections=6"),
               seconds=1200).stdout
    assert len(re.findall(r"\.\.\. ok|^ok ", said, re.M)) > 120, said
    shutil.rmtree(files)
    assert int(feed(cluster, cluster.primary(), NAME, "SELECT count(*) FROM pg_class WHERE oid >= 16384")) > 1200


def _dumped(cluster, *words):
    """By the newer version's program, as in pg_upgrade's own test."""
    return cluster.on(cluster.primary(), *AS_POSTGRES, "env", "-C", "/", f"/usr/lib/postgresql/{NEW}/bin/{words[0]}", *words[1:], seconds=600)


def _statements(dump):
    """Without what the versions print differently: the table's name before a view's columns, and what is new and implied."""
    found = []
    for each in re.sub(r"(?m)^(--|\\(un)?restrict).*\n", "", dump + "\n").split(";\n"):
        if re.match(r"\s*CREATE (OR REPLACE )?(MATERIALIZED )?(VIEW|RULE|FUNCTION|PROCEDURE)", each):
            each = re.sub(r'(\w+|"[^"]+")\.| NO INDENT| AS(?= trgt)', "", each)
        each = re.sub(r" WITH INHERIT TRUE GRANTED BY postgres|MAINTAIN,", "", each)
        each = each.replace("SELECT,INSERT,REFERENCES,DELETE,TRIGGER,TRUNCATE,UPDATE", "ALL")
        if "pgmahout" not in each:
            found.append(" ".join(each.split()))
    return found


def logged_rows(cluster, host):
    """A standby cannot read the others."""
    return feed(cluster, host, NAME, CONTENTS.replace("WHERE relkind", "WHERE relpersistence = 'p' AND relkind"))


def state(cluster):
    """Its schema, all roles, and a checksum of each table."""
    return {*_statements(_dumped(cluster, "pg_dump", "--schema-only", "--create", NAME)),
            *_statements(_dumped(cluster, "pg_dumpall", "--roles-only")), *feed(cluster, cluster.primary(), NAME, CONTENTS).splitlines()}
