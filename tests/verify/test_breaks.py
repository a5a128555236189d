"""Much is broken by hand at once, and exactly the named checks of `pgmahout verify` see it. After the repair all are well again."""

from contextlib import ExitStack

import pytest
from backuplib.places import between
from failoverlib import kinds
from failoverlib.cluster import HANGS, wait_for
from failoverlib.operations import NO_ANSWER, NOT_WELL, pgmahout
from lablib.systems import SYSTEM

pytestmark = pytest.mark.cluster(kinds.OLDER)
# Of the packages that the lab has.
HOLES = {"node.holes", "node.helper_holes"}
STATE, TOOLS = "/var/lib/pgmahout", "/usr/libexec/pgmahout"
SYSCTL = "sysctl --quiet --load /etc/sysctl.d/61-pgmahout-network.conf"
GATE = "/etc/systemd/system/postgresql@.service.d/zz_test.conf"


def sql(*statements):
    return "runuser -u postgres -- psql -Xq -v ON_ERROR_STOP=1 " + " ".join(f'-c "{each}"' for each in statements)


def altered(name, value):
    return tuple(sql(f"ALTER SYSTEM {change}", "SELECT pg_reload_conf()") for change in (f"SET {name} = '{value}'", f"RESET {name}"))


def appended(file, line):
    return f"cp -a {file} {file}.kept; echo '{line}' >>{file}", f"cp -a {file}.kept {file}; rm {file}.kept"


# The script that breaks, the one that repairs, and the checks that must not be ok.
OF_A_MACHINE = (
    ("chmod 644 /var/lib/postgresql/.pgpass", "chmod 600 /var/lib/postgresql/.pgpass", "node.file_modes failover.ways"),
    (f"mv {TOOLS}/on_node {TOOLS}.kept; cp -a {TOOLS}.kept {TOOLS}/on_node; printf x >>{TOOLS}/on_node",
     f"mv {TOOLS}.kept {TOOLS}/on_node; sleep 1; systemctl try-restart pgmahout-guard pgmahout-heal pgmahout-metrics",
     "node.executables node.replaced"),
    ("nft delete table inet pgmahout", "systemctl restart pgmahout-internal-ports", "node.internal_ports"),
    ("cd /usr/share/postgresql/*/extension; touch ours.control", "rm /usr/share/postgresql/*/extension/ours.control", "node.equipment"),
    ("sysctl -qw net.ipv4.tcp_retries2=15", SYSCTL, "node.tcp_retries"),
    ("sysctl -qw net.ipv4.ping_group_range='1 0'", SYSCTL, "node.ping_group"),
    ("sysctl -qw net.ipv4.tcp_keepalive_time=7200", SYSCTL, "node.keepalive"),
    ("loginctl disable-linger postgres", "loginctl enable-linger postgres", "node.linger"),
    ("systemctl disable pgmahout-guard", "systemctl enable pgmahout-guard", "node.services"),
    (f"printf '[Service]\\nExecStartPre=\\n' | install -D /dev/stdin {GATE}; systemctl daemon-reload", f"rm {GATE}; systemctl daemon-reload", "node.gate"),
    (f"chmod 755 {STATE}", f"chmod 700 {STATE}", "node.state"),
    (f"""echo '{{"reason": "a test says so"}}' >{STATE}/paused.json""", f"rm {STATE}/paused.json", "failover.paused"),
    (*appended("/etc/pgpool2/pgpool.conf", "# mine"), "node.files"),
    ("cd /etc/pgpool2; cp -a pgpool_node_id /root; echo 9 >pgpool_node_id", "cp -a /root/pgpool_node_id /etc/pgpool2", "pgpool.node_id"))
OF_THE_PRIMARY = (
    (sql("SELECT pg_create_physical_replication_slot('nobody', true)"), sql("SELECT pg_drop_replication_slot('nobody')"), "postgresql.slots"),
    (*altered("wal_sender_timeout", "61s"), "postgresql.settings postgresql.auto_conf"),
    (*altered("max_wal_senders", "12"), "postgresql.pending_restart"),
    (*appended(f"/etc/postgresql/{SYSTEM.postgresql}/main/pg_hba.conf", "nonsense"), "node.files postgresql.config_errors"))
OF_A_STANDBY = (
    (f"systemctl stop {SYSTEM.unit}", f"systemctl start {SYSTEM.unit}",
     "node.services postgresql.answers postgresql.slots postgresql.streaming postgresql.replication_login pgpool.backends"),)
OF_A_PGPOOL = (("systemctl stop pgpool2", "systemctl start pgpool2", "node.services pgpool.answers watchdog.members"),)


def settles_on(cluster, verdicts, expected, code):
    """Returns once exactly those checks have one of these verdicts."""
    seen = []

    def has_settled():
        ended = pgmahout(cluster, "verify", "--json", "--deadline", "20")
        seen[:] = ended.code, {each["id"]: each["evidence"] for each in ended.document()["checks"]
                               if each["verdict"] in verdicts and each["id"] not in HOLES}
        return (seen[0], set(seen[1])) == (code, expected)

    assert wait_for(has_settled, HANGS / 3), (seen[0], expected - set(seen[1]), {id: seen[1][id] for id in set(seen[1]) - expected})


def is_well(cluster):
    settles_on(cluster, ("fail", "warn", "no answer"), set(), 0)


def bystander(cluster):
    """Breaking it moves nothing."""
    return min(cluster.others(cluster.primary()), key=lambda host: (host in cluster.holders(), host == cluster.leader()))


@pytest.mark.parametrize("breaks", (OF_A_MACHINE, OF_THE_PRIMARY, OF_A_STANDBY, OF_A_PGPOOL), ids=("machine", "primary", "standby", "pgpool"))
def test_what_is_broken_by_hand(cluster, breaks):
    def on_host(script):
        return lambda: cluster.on(host, "sh", "-ec", f"cd /; {script}", seconds=90)

    host = cluster.primary() if breaks is OF_THE_PRIMARY else bystander(cluster)
    with ExitStack() as broken:
        for harm, repair, _ in breaks:
            broken.enter_context(between(on_host(harm), on_host(repair)))
        settles_on(cluster, ("fail", "warn"), {check for *_, checks in breaks for check in checks.split()}, NOT_WELL)
    is_well(cluster)


def test_a_node_that_cannot_be_reached_is_not_called_well(cluster):
    host = bystander(cluster)
    with between(lambda: cluster.lab("partition", host, "--from", "controller"), lambda: cluster.lab("heal")):
        ended = pgmahout(cluster, "verify", "--json", "--deadline", "15")
    verdicts = {each["id"]: each["verdict"] for each in ended.document()["checks"]}
    assert (ended.code, verdicts["node.answers"], verdicts["postgresql.one_primary"]) == (NO_ANSWER, "no answer", "no answer")
    is_well(cluster)
