"""Databases that we did not design, with what their owners add over the years."""
import gzip
import subprocess
import tempfile
from pathlib import Path

from failoverlib.cluster import AS_POSTGRES
from subscribers import must

ODD = "it's \"odd\" ü"
OWN = """
CREATE ROLE zabbix LOGIN PASSWORD 'Of-the-lab-1';
CREATE DATABASE zabbix OWNER zabbix;
REVOKE ALL ON DATABASE zabbix FROM PUBLIC;
ALTER ROLE zabbix SET search_path = "$user", public;
CREATE DATABASE "it's ""odd"" ü";
ALTER DATABASE "it's ""odd"" ü" SET default_transaction_isolation = serializable;
ALTER DATABASE "it's ""odd"" ü" SET statement_timeout = '10s';
CREATE DATABASE bench;
"""
# The function finds unaccent() only by the usual search path.
BY_SEARCH_PATH = """CREATE EXTENSION unaccent;
CREATE FUNCTION norm(t text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN unaccent(t); END';
CREATE TABLE people (id int PRIMARY KEY, name text); CREATE INDEX ON people (norm(name)); INSERT INTO people VALUES (1, 'é');
"""
IN_ODD = """
CREATE EXTENSION ip4r; CREATE EXTENSION pg_trgm; CREATE EXTENSION pg_stat_statements;
CREATE VIEW slow AS SELECT query FROM pg_stat_statements;
CREATE TABLE visits (id bigint GENERATED ALWAYS AS IDENTITY, day date, source ip4, page text,
  length int GENERATED ALWAYS AS (length(page)) STORED, PRIMARY KEY (id, day)) PARTITION BY RANGE (day);
CREATE TABLE visits_old PARTITION OF visits FOR VALUES FROM (MINVALUE) TO ('2026-01-01');
CREATE TABLE "Visits; new" PARTITION OF visits DEFAULT;
CREATE INDEX ON visits USING gin (page gin_trgm_ops);
INSERT INTO visits (day, source, page) SELECT date '2025-06-01' + n % 400, n::bigint::ip4, md5(n::text)
  FROM generate_series(1, 20000) AS n;
CREATE MATERIALIZED VIEW days AS SELECT day, count(*) FROM visits GROUP BY day;
CREATE SEQUENCE unused; SELECT setval('unused', 77, false);
CREATE TABLE secrets (id int PRIMARY KEY, t text); ALTER TABLE secrets OWNER TO ledger;
ALTER TABLE secrets ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
"""
# The checksum is not the product's: it sorts the rows. A standby refuses serializable transactions.
CONTENTS = """
SET default_transaction_isolation = 'read committed';
SELECT format('SELECT %L, count(*), md5(string_agg(t::text, '','' ORDER BY t::text COLLATE "C")) FROM ONLY %s t',
              oid::regclass, oid::regclass)
  FROM pg_class WHERE relkind IN ('r', 'm') AND relispopulated AND oid >= 16384 AND relname NOT IN ('ledger', 'writer_probe')
UNION ALL
SELECT format('SELECT %L, last_value, is_called FROM %s', oid::regclass, oid::regclass) FROM pg_class WHERE relkind = 'S'
ORDER BY 1 \\gexec
""".replace("t::text", "ROW(t.*)::text")
DATABASES = ("zabbix", "bench", ODD)


def feed(cluster, host, database, script, *options):
    words = cluster.argv("exec", host, "--", *AS_POSTGRES, "env", "PGCLIENTENCODING=UTF8", "psql", "-XAtq", "-v",
                         "ON_ERROR_STOP=1", "-d", database, *options)
    done = subprocess.run(words, input=script, text=True, capture_output=True, timeout=600, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def zabbix():
    """Its schema and first rows, from Debian's package."""
    with tempfile.TemporaryDirectory() as scratch:
        must("sh", "-ec", f"cd {scratch}; apt-get -q download zabbix-server-pgsql; dpkg -x *.deb .")
        return "".join(gzip.decompress(Path(scratch, f"usr/share/zabbix-server-pgsql/{name}.sql.gz").read_bytes()).decode()
                       for name in ("schema", "images", "data"))


def install(cluster):
    primary = cluster.primary()
    feed(cluster, primary, "postgres", OWN)
    feed(cluster, primary, "zabbix", "SET ROLE zabbix; SET synchronous_commit = off;" + zabbix())
    feed(cluster, primary, ODD, IN_ODD)
    cluster.on(primary, *AS_POSTGRES, "pgbench", "-qi", "bench", seconds=300)


def work(cluster):
    """Inserts, updates and deletes in every database."""
    primary = cluster.primary()
    cluster.on(primary, *AS_POSTGRES, "pgbench", "-nt", "50", "bench", seconds=300)
    feed(cluster, primary, ODD, """INSERT INTO visits (day, page) SELECT current_date, 'new' FROM generate_series(1, 50);
        UPDATE visits SET day = day + 300 WHERE id % 1000 = 0; DELETE FROM visits WHERE id = (SELECT min(id) FROM visits);
        INSERT INTO secrets SELECT count(*), 'kept' FROM secrets""")
    feed(cluster, primary, "zabbix", """UPDATE items SET description = description || '.' WHERE itemid % 50 = 0;
        INSERT INTO history SELECT 1, extract(epoch FROM now()), random(), n FROM generate_series(1, 100) AS n
          ON CONFLICT DO NOTHING""")


def contents(cluster, host=""):
    """A line for each table, with its count and checksum, and for each sequence."""
    host = host or cluster.primary()
    lines = [f"{database}: {line}" for database in DATABASES for line in feed(cluster, host, database, CONTENTS).splitlines()]
    assert len(lines) > 170
    return sorted(lines)


def tables(lines):
    """What outlasts a crash, which empties unlogged tables and lets sequences leap."""
    return [line for line in lines if "scratch|" not in line and "_seq|" not in line]
