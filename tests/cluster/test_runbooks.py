"""Each critical alert is made to fire. Then the commands of its runbook are typed, and the cluster must be healthy again."""
import json
import re
import shlex
import subprocess

import pytest
from failoverlib import kinds, transcripts
from failoverlib.cluster import AS_POSTGRES, HANGS, ROOT, run, wait_for
from failoverlib.operations import pgmahout
from lablib.systems import SYSTEM
from steps import changed, is_healthy

PAGE = (ROOT / "docs/runbooks.md").read_text("utf-8")
PRIMARY, STANDBYS = "postgres1", ["postgres2", "postgres3"]
GUARDS = ("pgmahout-guard", "pgmahout-heal")
pytestmark = pytest.mark.cluster(kinds.INITIAL)


def firing(cluster, host):
    answer = run(*cluster.argv("run", "--", "curl", "-sm5", f"http://{cluster.node(host).address}:9090/api/v1/alerts")).stdout
    alerts = json.loads(answer)["data"]["alerts"] if answer else []
    return {each["labels"]["alertname"] for each in alerts if each["state"] == "firing"}


def blocks(heading, language):
    section = re.search(rf"^## {heading}\n(.*?)(?=^## |\Z)", PAGE, re.M | re.S)[1]
    return re.findall(rf"^```{language}\n(.*?)^```", section, re.M | re.S)


def follow(cluster, heading):
    """Returns all that the commands have printed."""
    steps = transcripts.steps_of("".join(blocks(heading, "console")).splitlines())
    assert steps
    said = ""
    for step in steps:
        line = " ".join(step.words)
        if step.host:
            said += cluster.on(step.host, "sh", "-c", line, seconds=HANGS)
        else:
            ended = pgmahout(cluster, *shlex.split(line)[1:], seconds=HANGS)
            print(f"{step.line}\n{ended.said}", flush=True)
            assert ended.code == 0 or step.only_looks()
            said += ended.said
    return " ".join(said.split())


def fires(cluster, alert, host=PRIMARY):
    assert wait_for(lambda: alert in firing(cluster, host), HANGS, 2)


def ends(cluster, alert):
    is_healthy(cluster)
    assert wait_for(lambda: alert not in firing(cluster, PRIMARY), HANGS, 2)


def stop(cluster, hosts, *units):
    cluster.everywhere(lambda host: cluster.on(host, "systemctl", "stop", *units, seconds=120), hosts)


@pytest.fixture(autouse=True)
def as_in_the_examples(cluster):
    is_healthy(cluster)
    if cluster.primary() != PRIMARY:
        changed(cluster, "switchover", "--to", PRIMARY)
    cluster.forget_changes()


def test_every_critical_alert_has_a_test():
    critical = re.findall(r"^## (\w+)\n\nCritical", PAGE, re.M)
    assert len(critical) == (ROOT / "templates/monitoring/alerts.yml").read_text("utf-8").count("{severity: critical}")
    assert all("test" + re.sub("[A-Z]", lambda letter: "_" + letter[0].lower(), alert) in globals() for alert in critical)


def test_no_primary(cluster):
    changed(cluster, "pause")
    stop(cluster, [PRIMARY], cluster.unit)
    fires(cluster, "NoPrimary")
    assert "paused" in follow(cluster, "NoPrimary")
    ends(cluster, "NoPrimary")


def test_clients_cannot_write(cluster):
    ends(cluster, "ClientsCannotWrite")  # it outlasts an earlier outage by up to a minute
    cluster.sql(PRIMARY, "ALTER SYSTEM SET default_transaction_read_only = on")
    cluster.sql(PRIMARY, "SELECT pg_reload_conf()")
    fires(cluster, "ClientsCannotWrite")
    assert "default_transaction_read_only is on" in follow(cluster, "ClientsCannotWrite")
    ends(cluster, "ClientsCannotWrite")


def test_two_primaries(cluster):
    stop(cluster, cluster.names, *GUARDS)
    cluster.sql("postgres2", "SELECT pg_promote()")
    fires(cluster, "TwoPrimaries")
    follow(cluster, "TwoPrimaries")
    ends(cluster, "TwoPrimaries")
    assert cluster.primary() == PRIMARY


def test_cluster_silent(cluster):
    cluster.lab("kill", *STANDBYS)
    fires(cluster, "ClusterSilent")
    cluster.lab("boot", *STANDBYS)
    follow(cluster, "ClusterSilent")
    ends(cluster, "ClusterSilent")


def test_commits_wait(cluster):
    stop(cluster, STANDBYS, cluster.unit)
    fires(cluster, "CommitsWait")
    follow(cluster, "CommitsWait")
    ends(cluster, "CommitsWait")


def test_no_quorum(cluster):
    stop(cluster, STANDBYS, "pgpool2")
    fires(cluster, "NoQuorum")
    follow(cluster, "NoQuorum")
    ends(cluster, "NoQuorum")


def test_virtual_address(cluster):
    stop(cluster, cluster.names, "pgmahout-guard")
    for host in cluster.holders():
        cluster.on(host, "ip", "address", "flush", "to", cluster.vip)
    fires(cluster, "VirtualAddress")
    follow(cluster, "VirtualAddress")
    ends(cluster, "VirtualAddress")


def test_disk_full(cluster):
    """A file of apt has filled it, so the runbook's own commands must make the space."""
    cluster.on("postgres2", "sh", "-ec", 'cd /var/cache/apt/archives; fallocate -l "$(($(df --output=avail -BM . | tr -dc 0-9) - 100))M" large.deb')
    stop(cluster, ["postgres2"], cluster.unit)
    fires(cluster, "DiskFull")
    assert "/var/cache/apt/archives" in follow(cluster, "Free space on a full disk")
    follow(cluster, "DiskFull")
    ends(cluster, "DiskFull")


def test_commits_lost(cluster):
    """A role's commits wait for no standby, and the last one reaches none."""
    cluster.psql(PRIMARY, "ledger", "CREATE TABLE orders (item text); ALTER ROLE ledger SET synchronous_commit = local")
    assert wait_for(lambda: "commits.unconfirmed" in pgmahout(cluster, "status", "--json").said, HANGS, 2)
    cluster.lab("partition", PRIMARY, "--from", *STANDBYS)
    cluster.psql(PRIMARY, "ledger", "SET synchronous_commit = local; INSERT INTO orders VALUES ('only on the old primary')")
    cluster.lab("kill", PRIMARY)
    cluster.lab("heal", PRIMARY)
    fires(cluster, "CommitsLost", "postgres2")
    cluster.lab("boot", PRIMARY)
    is_healthy(cluster)
    assert cluster.psql(cluster.primary(), "ledger", "TABLE orders") == ""
    saved = re.findall(r"/var/lib/pgmahout/diverged/\S+-timeline\d+", follow(cluster, "CommitsLost"))[-1]
    start, remove = blocks("Recover commits that were set aside", "sh")
    read = "for _ in $(seq 120); do psql -p 5499 -XAtc 'TABLE orders' ledger | grep only && break; sleep 1; done\n"
    done = subprocess.run(cluster.argv("exec", PRIMARY, "--", *AS_POSTGRES, "sh", "-ec", f"cd; saved={saved} rescue={SYSTEM.home}/rescue\n{start}{read}{remove}"),
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=HANGS, check=False)
    assert done.returncode == 0 and "only on the old primary" in done.stdout, done.stdout
    is_healthy(cluster)
