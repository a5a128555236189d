"""A cluster without a virtual IP, in two networks with a router between them: by a hook, a balancer and a list."""
import json
import re
import subprocess
import sys
from contextlib import contextmanager

import provider
import pytest
from failoverlib import kinds, lab, scenarios, told
from failoverlib.cluster import HANGS, INVENTORY, wait_for
from failoverlib.initial import InitialCluster
from failoverlib.operations import pgmahout
from steps import ask, changed, is_healthy, keep_authority, played, printed

ADDRESSES = ("10.0.0.181", "10.0.0.182", "10.0.1.183")
ROUTER = "10.0.0.1"
CLOUD = INVENTORY.with_name("cloud")
# As a provider wants it: on every host.
FLOATING_UNIT = f"""[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/bin/ip address replace {provider.FLOATING}/32 dev lo
[Install]
WantedBy=multi-user.target
"""
FIREWALL = """flush ruleset
table inet filter {
  chain input {
    type filter hook input priority filter; policy drop;
    iif lo accept
    ct state established,related accept
    ip protocol icmp accept
    tcp dport 22 accept
  }
}
"""
# It checks as slowly as a cloud's.
BALANCER = "defaults\n timeout connect 1s\n timeout client 1h\n timeout server 1h\n option redispatch 1\n" + "".join(
    f"listen port{port}\n bind {ROUTER}:{port}\n option httpchk GET /route\n" + "".join(
        f" server {address} {address}:{port} check port 8404 inter 5s fall 3 rise 1\n" for address in ADDRESSES)
    for port in (5000, 6432))


@contextmanager
def on_the_router(cluster, *words):
    with subprocess.Popen(cluster.argv("run", "--", *words)) as process:
        try:
            yield
        finally:
            process.terminate()


def routed():
    CLOUD.mkdir()
    (CLOUD / "hook").write_text(provider.HOOK)
    (CLOUD / "mood").write_text("")
    (CLOUD / "calls").write_text("")
    made = InitialCluster(("--entry-address", provider.FLOATING, "--entry-hook", str(CLOUD / "hook")), ADDRESSES)
    made.vip, made.has_vip, made.other_port = provider.FLOATING, False, 6432
    return made


pytestmark = pytest.mark.cluster(kinds.Kind(routed))


@pytest.fixture(scope="module")
def cloud():
    return CLOUD


@pytest.fixture(scope="module")
def cluster(cluster):
    def prepare(host):
        cluster.put(host, "/etc/systemd/system/floating.service", FLOATING_UNIT.encode())
        cluster.on(host, "sh", "-ec", "apt-get -qq update; apt-get -qq install -y nftables", seconds=300)
        cluster.put(host, "/etc/nftables.conf", FIREWALL.encode())
        cluster.on(host, "systemctl", "enable", "--now", "floating", "nftables")

    with on_the_router(cluster, sys.executable, provider.__file__, CLOUD):
        cluster.everywhere(prepare)
        preflight = pgmahout(cluster, "preflight")
        assert preflight.code == 0, preflight.said
        kinds.deploy(cluster)
        keep_authority(cluster)
        yield cluster


def assigned(cloud):
    return (cloud / "calls").read_text().split()


def holder(cluster):
    found = []
    assert wait_for(lambda: found.append(pgmahout(cluster, "status", "--json").document()["vip"]["holder"]) or found[-1], HANGS)
    return found[-1]


def routed_to(cluster):
    address = cluster.lab("run", "--", "ip", "route", "show", provider.FLOATING).split()[2]
    return next(node.name for node in cluster.nodes if node.address == address)


def metrics(cluster):
    return "\n".join(cluster.everywhere(lambda host: cluster.on(host, "sh", "-c", "cat /run/pgmahout-metrics/*.prom")))


def verifies(cluster, check):
    """Returns the evidence of that check."""
    ended = pgmahout(cluster, "verify", "--settle", "60", "--json")
    assert ended.code == 0, ended.said
    checks = ended.document()["checks"]
    found = next(each for each in checks if each["id"] == check)
    assert found["verdict"] == "ok", found
    return json.dumps(found)


def strings_work(cluster, host):
    """They verify the server's certificate."""
    rows = printed(cluster)
    for row in ("libpq", "libpq, as URL", "pooled"):
        assert host in rows[row] and "verify-full" in rows[row]
        assert ask(cluster, rows[row], "select pg_is_in_recovery()") == "f", rows[row]
    return rows


def test_the_hook_points_the_address_at_one_node(cluster):
    assert holder(cluster) == routed_to(cluster)
    assert "leads to the cluster" in verifies(cluster, "ports.entry")
    strings_work(cluster, provider.FLOATING)
    assert "10.0.1.0/24" in cluster.on(cluster.names[0], "nft", "list", "ruleset")
    assert re.findall(r"^pgmahout_node_vip\S* (\d)", metrics(cluster), re.M).count("1") == 1


def test_planned_changes_and_restarts_call_no_hook(cluster, cloud):
    before = assigned(cloud)
    for _ in range(2):
        changed(cluster, "switchover", "--to", cluster.names[(cluster.names.index(cluster.primary()) + 1) % 3])
        cluster.everywhere(lambda host: cluster.on(host, "systemctl", "restart", "pgmahout-guard"))
        is_healthy(cluster)
    assert assigned(cloud) == before


def test_losing_the_holder_calls_it_once(cluster, cloud, tmp_path):
    before, lost = assigned(cloud), holder(cluster)
    played(cluster, lambda trial: scenarios.power_loss(trial, lost), tmp_path)
    assert assigned(cloud) == [*before, holder(cluster)]
    assert holder(cluster) == routed_to(cluster) != lost


def test_a_call_that_lands_late_is_undone(cluster):
    present = holder(cluster)
    cluster.lab("run", "--", "ip", "route", "replace", provider.FLOATING, "via",
                cluster.node(cluster.others(present)[0]).address)
    assert wait_for(lambda: routed_to(cluster) == present, 90)


def test_a_hook_that_hangs_and_fails_delays_no_promotion(cluster, cloud, tmp_path):
    present = holder(cluster)
    if cluster.primary() != present:
        changed(cluster, "switchover", "--to", present)
    cluster.forget_changes()

    def hook_hangs(trial):
        calls = len(assigned(cloud))
        (cloud / "mood").write_text("hang fail")
        trial.power_off(present)
        assert cluster.primary() != present
        # The new primary is there while the first call still hangs.
        assert len(assigned(cloud)) == calls + 1 and routed_to(cluster) == present
        first = assigned(cloud)[calls]
        told.expect_finding(trial, "entrance.stuck", first, "did not end within 30 s")
        trial.wait_for_writes()
        second = assigned(cloud)[calls + 1]
        assert second != first
        assert 'assign" failed' in cluster.on(second, "journalctl", "-u", "pgmahout-guard", "-n", "50")
        trial.boot(present)

    played(cluster, hook_hangs, tmp_path, routes=("list",))


def test_a_load_balancer(cluster, tmp_path):
    cluster.configure(f'pgmahout_entry_hook: ""\npgmahout_entry_address: {ROUTER}\n')
    cluster.vip = ROUTER
    (tmp_path / "balancer.cfg").write_text(BALANCER)
    with on_the_router(cluster, "haproxy", "-db", "-f", tmp_path / "balancer.cfg"):
        lab.play_site(cluster)
        assert not cluster.try_on(cluster.names[0], "ls", "/etc/pgmahout/entry_hook")
        assert f"load balancer {ROUTER}" in pgmahout(cluster, "status").said
        assert "leads to the cluster" in verifies(cluster, "ports.entry")
        strings_work(cluster, ROUTER)
        assert "pgmahout_node_vip{" not in metrics(cluster)
        played(cluster, scenarios.power_loss_primary_not_leader, tmp_path)


def test_a_list_of_hosts(cluster, tmp_path):
    cluster.configure('pgmahout_entry_hook: ""\npgmahout_entry_address: ""\n')
    cluster.vip = ",".join(ADDRESSES)
    lab.play_site(cluster)
    assert "clients list the nodes" in pgmahout(cluster, "status").said
    words = strings_work(cluster, ADDRESSES[-1])["libpq"]
    # At port 5000 each node's address leads to the primary's certificate.
    assert [ask(cluster, f"{words} host={each}", "select pg_is_in_recovery()") for each in ADDRESSES] == ["f"] * 3
    played(cluster, lambda trial: scenarios.power_loss(trial, cluster.names[0]), tmp_path)
