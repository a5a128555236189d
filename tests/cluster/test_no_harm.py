"""site.yml takes nothing that belongs to the user: it is refused with every host as it was, and the way out works.

Each refusal is asked for twice, by site.yml and by "pgmahout preflight".
"""

import re
import time

import pytest
from failoverlib import kinds
from failoverlib.cluster import Cluster, run
from failoverlib.operations import PGMAHOUT

pytestmark = pytest.mark.cluster(kinds.BARE)

# Every file with owner and mode, what is in those of /etc, packages and services; without what any login leaves.
PICTURE = r"""
find / -xdev \( -path /tmp -o -path /var/tmp -o -path /run -o -path /proc -o -path /sys -o -path /dev \
  -o -path /var/log -o -path '/var/lib/systemd/*' -o -path '*/.ansible' -o -path '*/pg_*' -o -path '*/__pycache__' \
  -o -path /var/lib/sudo \) -prune -o -printf '%u %g %m %y %p %l\n' | sort
find /etc -xdev -type f -exec sha256sum {} + | sort
dpkg-query -W
systemctl list-units --all --plain --no-legend 'postgresql*' 'pgpool*' 'pgmahout*' | awk '{print $1, $3, $4}'
systemctl list-unit-files --no-legend --type=service | sort
"""
SHOP = """set -e
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install postgresql-15
pg_lsclusters -h | grep -q . || pg_createcluster --start 15 main
[ "$(sudo -u postgres psql -XAtc "select 1 from pg_database where datname = 'shop'")" != 1 ] || exit 0
sudo -u postgres createdb shop
sudo -u postgres psql -qc 'create table orders as select 42 as id' shop
"""
ORDERS = ("sudo", "-u", "postgres", "psql", "-XAtc", "select id from orders", "-d", "shop", "-p")
# The lab has PgBouncer, which is refused beside TLS that the server's own settings configure.
NO_POOLER = "pgmahout_pgbouncer: false\n"
# Settings, the preparation on postgres1, and the expected message.
DISK = "mountpoint -q /disk || { mkdir -p /disk && mount -t tmpfs -o mode=0755 none /disk && mkdir /disk/lost+found; }"
REFUSALS = {
    "at_the_top": ("pgmahout_postgresql_data_directory: /pgdata", "", "data_directory to /pgdata/15/data."),
    "below_var_lib": ("pgmahout_postgresql_data_directory: /var/lib/x", "", "data_directory to /var/lib/x/15/data."),
    "link": ("pgmahout_postgresql_data_directory: /srv/db/data", "mkdir -p /srv/db /big && ln -s /big /srv/db/data",
             "data_directory to /big/15/data."),
    "mount_point": ("pgmahout_postgresql_data_directory: /disk/", DISK, "/disk is a mount point"),
    "no_certificate": (NO_POOLER + 'pgmahout_postgresql_settings: {ssl: "on"}', "", "server.crt, which is not there"),
    "server_in_use": ("", SHOP, "The PostgreSQL cluster 15/main, whose data are in /var/lib/postgresql/15/main, was not"),
}
# The messages advise a directory below the disk, Debian's certificate, another name and port for the old server.
SERVED = NO_POOLER + """pgmahout_postgresql_data_directory: /disk/data/
pgmahout_postgresql_archive_directory: /disk/archive
pgmahout_postgresql_settings:
  ssl: "on"
  ssl_cert_file: /etc/ssl/certs/ssl-cert-snakeoil.pem
  ssl_key_file: /etc/ssl/private/ssl-cert-snakeoil.key
"""
MOVE = """set -e
pg_ctlcluster 15 main stop
pg_renamecluster 15 main old
pg_conftool 15 old set port 5433
pg_ctlcluster 15 old start
"""


def picture(cluster: Cluster) -> list[str]:
    return cluster.everywhere(lambda host: cluster.on(host, "sh", "-c", PICTURE, seconds=120))


def play(cluster: Cluster, *words: str) -> tuple[int, str]:
    """Returns the exit code, and the output without line breaks."""
    begun = time.monotonic()
    done = run(*cluster.argv("run", "--", *words), seconds=1800)
    print(done.stdout, f"      {' '.join(map(str, words[:1]))}: {time.monotonic() - begun:.0f} s", sep="\n", flush=True)
    return done.returncode, " ".join(done.stdout.split())


@pytest.mark.parametrize("settings, script, wanted", REFUSALS.values(), ids=list(REFUSALS))
def test_refused(cluster, settings, script, wanted):
    if script:
        cluster.on("postgres1", "sh", "-c", script, seconds=300)
    cluster.configure(settings + "\n")
    before = picture(cluster)
    site = ("ansible-playbook", "-i", str(cluster.inventory), "site.yml")
    for words in (site, (str(PGMAHOUT), "preflight", "-i", str(cluster.inventory))):
        code, said = play(cluster, *words)
        assert code != 0 and wanted in said, f'{words[0]} ended with {code} and without "{wanted}"'
        for host, was, now in zip(cluster.names, before, picture(cluster)):
            changed = sorted(set(was.splitlines()) ^ set(now.splitlines()))
            assert not changed, f"{words[0]} changed {host}: {changed[:10]}"


def test_served(cluster):
    """Following the refusals' advice, the cluster comes up and the old server keeps running beside it."""
    cluster.on("postgres1", "sh", "-c", SHOP, seconds=300)
    assert cluster.on("postgres1", *ORDERS, "5432") == "42", "the old server lost its data"
    cluster.on("postgres1", "sh", "-c", MOVE, seconds=120)
    cluster.everywhere(lambda host: cluster.on(host, "sh", "-c", DISK))
    cluster.configure(SERVED)
    above = picture(cluster)
    site = ("ansible-playbook", "-i", str(cluster.inventory), "site.yml")
    assert play(cluster, *site)[0] == 0, "site.yml failed"
    assert cluster.on("postgres1", *ORDERS, "5433") == "42", "the old server does not answer any more"
    assert cluster.sql("postgres2", "show ssl") == "on", "ssl is off"
    for host, was, now in zip(cluster.names, above, picture(cluster)):
        places = [line for line in was.splitlines() if line.split()[4:5] in (["/"], ["/etc"], ["/var/lib"], ["/srv"])]
        assert len(places) == 4 and set(places) <= set(now.splitlines()), f"{host} had {places}"
    _, said = play(cluster, *site)
    changes = re.findall(r"(postgres\d) : ok=\d+ changed=(\d+)", said)
    assert changes == [(name, "0") for name in cluster.names], f"the second run changed: {changes}"
