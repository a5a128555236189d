"""pg_failover_slots for a PostgreSQL before 17. Debian has it for newer ones only, so its source is compiled here."""
import hashlib
import tempfile
import urllib.request
from pathlib import Path

from lablib import images
from lablib.systems import CHOSEN, SYSTEM
from subscribers import must

SOURCE = "pool/main/p/pg-failover-slots/pg-failover-slots_1.1.0.orig.tar.gz"
CHECKSUM = "e0ab5b794f35d8aea863ed8399a5978aff0641a0ab60779f28553e80b0e0e968"


def install(cluster):
    with tempfile.TemporaryDirectory() as scratch:
        with urllib.request.urlopen(f"{images.sources(CHOSEN)[0][0].rstrip('/')}/{SOURCE}", timeout=60) as answer:
            packed = answer.read()
        assert hashlib.sha256(packed).hexdigest() == CHECKSUM
        Path(scratch, "source.tar.gz").write_bytes(packed)
        must("sh", "-ec", f"""cd {scratch}; tar xf source.tar.gz --strip-components=1
            apt-get -q download postgresql-server-dev-{SYSTEM.postgresql} krb5-multidev
            for package in *.deb; do dpkg -x $package headers; done
            cc -shared -fPIC -D_GNU_SOURCE -Iheaders/usr/include/postgresql/{SYSTEM.postgresql}/server \\
              -Iheaders/usr/include/mit-krb5 -I/usr/include/postgresql pg_failover_slots.c -lpq -o library""")
        library = Path(scratch, "library").read_bytes()
    cluster.everywhere(lambda host: cluster.put(
        host, f"/usr/lib/postgresql/{SYSTEM.postgresql}/lib/pg_failover_slots.so", library))
