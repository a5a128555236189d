"""Role postgresql makes databases with a locale, an encoding and a template, on a real server."""
import subprocess
from dataclasses import replace

from server import ask, given
from stage import ROOT, Row, expect_played

LIKE = "select datname, datcollate, datctype, pg_encoding_to_char(encoding) from pg_database order by 1"
WANTED = [
    {"name": "plain", "owner": "postgres"},
    {"name": "same", "owner": "postgres", "locale": "C.UTF-8", "encoding": "UTF8"},
    {"name": "old", "owner": "postgres", "locale": "POSIX", "encoding": "LATIN1"},
    {"name": "copy", "owner": "postgres", "template": "same"},
    {"name": "there", "owner": "postgres", "locale": "C"},
    {"name": "there too", "owner": "postgres", "locale": "C.utf8", "encoding": "UTF8"},
]
MADE = {"plain|C.UTF-8|C.UTF-8|UTF8", "same|C.UTF-8|C.UTF-8|UTF8", "old|C|C|LATIN1", "copy|C.UTF-8|C.UTF-8|UTF8",
        "there|C.UTF-8|C.UTF-8|UTF8"}
LEFT = "there (C.UTF-8, UTF8; the inventory says C, UTF8): left as it is"
# Has the script make locales in directories of its own, as two runs do, and says what the second one would do.
MAKES = """
mkdir "$1/locale"
cp /etc/locale.gen "$1/locale.gen"
cp -a /usr/lib/locale/C.* "$1/locale"
mount --bind "$1/locale" /usr/lib/locale
mount --bind "$1/locale.gen" /etc/locale.gen
shift
for wish in look make look; do sh "$0" "$wish" "$@"; done
LC_ALL=$1 locale charmap
grep -v '^#' /etc/locale.gen"""


def looks(wanted: str, *names: str) -> Row:
    """What comes of the wish for these locales, before anything is changed."""
    return Row("postgresql/look_for_locales", wanted, {"postgresql_locales": names}, hosts=("p1",))


LOCALES = (
    looks("+", "C.UTF-8", "POSIX"),
    looks("p1 lacks a locale that databases use, and cannot make it: the system knows no locale xx_XX.UTF-8",
          "C.UTF-8", "xx_XX.UTF-8"),
)


def takes(wanted: str, *paths: str) -> Row:
    """What comes of these directories for tablespaces, before anything is changed."""
    return Row("postgresql/look_for_tablespaces", wanted, {"postgresql_tablespaces": paths}, hosts=("p1",))


TABLESPACES = (
    takes("+", "/nonexistent/fast"),
    takes("On p1 /etc/ssl cannot be given to PostgreSQL: it is a top-level path, or", "/nonexistent/fast", "/etc/ssl"),
    takes("On p1 /mnt cannot be given to PostgreSQL", "/mnt"),
)


def test_databases_are_made_as_the_inventory_says(served):
    ask(served, 'create database there; create database "there too"')
    ask(served, r"\c template1" "\ncreate table mark ()")
    row = Row("postgresql/databases", "+" + LEFT, given(served, postgresql_databases=WANTED), hosts=("p1",), become=True,
              never=("there too (",))
    expect_played(row)
    assert MADE <= set(ask(served, LIKE).splitlines())
    marked = [name for name in ("same", "old", "copy") if ask(served, f"\\c {name}\nselect to_regclass('mark')").strip()]
    assert marked == ["same", "copy"], "these are made from template1"
    expect_played(replace(row, never=(*row.never, "changed: [")))


def test_locale_is_made_once(here):
    done = subprocess.run(["unshare", "-m", "sh", "-ec", MAKES, ROOT / "roles/postgresql/files/make_locales", here,
                           "de_DE.ISO-8859-15@euro"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    missing = "missing de_DE.ISO-8859-15@euro"
    assert [line for line in done.stdout.split("\n") if line] == [missing, missing, "ISO-8859-15", "de_DE@euro ISO-8859-15"]
