"""site.yml on real hosts: bare, deployed, changed, and failed over.

The inventories are used as they are committed. The steps of a story build upon each other.
"""

import re
import shutil
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from failoverlib import kinds, lab
from failoverlib.cluster import ROOT, Cluster, Failed
from failoverlib.operations import pgmahout
from failoverlib.site import CHANGED
from harness import stories

NODES = ("postgres1", "postgres2", "postgres3")
EVERY_OPTION = """pgmahout_haproxy: true
pgmahout_monitoring: prometheus
pgmahout_backup_target: /mnt/backups
pgmahout_backup_passphrase: a passphrase for the dry run alone
"""
NOT_WELL = re.compile(r"^ *- '?((?:fail|no answer) .*(?:\n(?: {8}| *- ' {5}).*)*)",
                      re.M)  # of verify's report


class Site:
    """A lab of one inventory, and site.yml run against it as a person would."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.on = cluster.on

    def sql(self, host: str, statement: str, *options: str) -> str:
        return self.on(host, "sudo", "-u", "postgres", "--", "psql", "-XAtq", *options,
                       "-d", "postgres", "-c", statement)

    def play(self, *options: str) -> str:
        done = lab.run_playbook(self.cluster, "site.yml", *options)
        assert done.returncode == 0, "\n".join(NOT_WELL.findall(done.stdout))
        return done.stdout

    def play_changing_nothing(self, *options: str) -> None:
        assert not CHANGED.findall(self.play(*options))

    def verify(self) -> None:
        ended = pgmahout(self.cluster, "verify", "--deadline", "90")  # so many logins take long where two cores bear five hosts
        assert ended.code == 0, ended.said

    @contextmanager
    def with_settings(self, text: str) -> Iterator[None]:
        """A copy of the inventory with one more group_vars file is used meanwhile."""
        committed = self.cluster.inventory
        with tempfile.TemporaryDirectory() as directory:
            self.cluster.inventory = Path(directory) / committed.name
            shutil.copytree(committed, self.cluster.inventory)
            (self.cluster.inventory / "group_vars/postgres/zz_variant.yml").write_text(f"---\n{text}")
            yield
        self.cluster.inventory = committed


def wait_for(what: str, truth: Callable[[], bool], seconds: float = 60) -> None:
    until = time.monotonic() + seconds
    while time.monotonic() < until:
        if truth():
            return
        time.sleep(0.5)
    raise Failed(f"{what}: not within {seconds:.0f} s")


def primaries(site: Site) -> list[str]:
    return [host for host in NODES if answer_or_nothing(
        site, host, "select not pg_is_in_recovery()") == "t"]


def answer_or_nothing(site: Site, host: str, statement: str) -> str:
    """Returns an empty string if the server is down, which is not a failure here."""
    try:
        return site.sql(host, statement)
    except Failed:
        return ""


def started(site: Site) -> dict[str, str]:
    return {host: site.sql(host, "select pg_postmaster_start_time()") for host in NODES}


def streaming(site: Site, primary: str) -> set[str]:
    rows = site.sql(primary,
                    "select application_name from pg_stat_replication where state = 'streaming'")
    return set(rows.split())


def all_up(site: Site, port: int = 9999) -> bool:
    rows = site.sql(NODES[0], "show pool_nodes", "-h", "127.0.0.1", "-p", str(port), "-U", "pgpool")
    states = [row.split("|")[3] for row in rows.splitlines()]
    return len(states) == len(NODES) and set(states) <= {"up", "waiting"}


# The reference set-up, from bare hosts on.

def dry_run_on_bare_hosts(site: Site) -> None:
    site.play("--check", "--diff")
    with site.with_settings(EVERY_OPTION):
        site.play("--check", "--diff")
    assert site.on("postgres1", "sh", "-c", "ls /etc/pgmahout /usr/lib/postgresql 2>/dev/null; :") == "", \
        "a dry run left something behind"


def first_run(site: Site) -> None:
    site.play()
    assert primaries(site) == ["postgres1"], f"primaries: {primaries(site)}"
    assert streaming(site, "postgres1") == {"postgres2", "postgres3"}, "not all standbys stream"
    site.verify()


def second_run_changes_nothing(site: Site) -> None:
    site.play_changing_nothing()


def dry_run_on_the_deployed(site: Site) -> None:
    site.play_changing_nothing("--check", "--diff")


def reload_only_setting_reloads(site: Site) -> None:
    before = started(site)
    with site.with_settings("pgmahout_postgresql_settings: {log_min_duration_statement: 1234ms}\n"):
        site.play()
    for host in NODES:
        value = site.sql(host, "show log_min_duration_statement")
        assert value == "1234ms", f"{host} runs with {value}"
    assert started(site) == before, "a server was restarted"
    site.play()
    assert started(site) == before, "a server was restarted by the way back"


def restart_setting_restarts_standbys(site: Site) -> None:
    before = started(site)
    timeline = site.sql("postgres1", "select timeline_id from pg_control_checkpoint()")
    with site.with_settings("pgmahout_postgresql_settings: {max_worker_processes: 11}\n"):
        site.play("-e", "pgmahout_restart_primary=true")
        values = {host: site.sql(host, "show max_worker_processes") for host in NODES}
        assert set(values.values()) == {"11"}, f"live values: {values}"
    after = started(site)
    order = sorted(NODES, key=lambda host: after[host])
    assert all(before[host] != after[host] for host in NODES), f"not restarted: {before} {after}"
    assert order[-1] == "postgres1", f"the primary was not the last one: {order}"
    wait_for("all backends up again", lambda: all_up(site))
    # Lower it again. The primary must do so before its standbys, and must not be replaced meanwhile.
    site.play("-e", "pgmahout_restart_primary=true")
    wait_for("all backends up after the way back", lambda: all_up(site))
    assert primaries(site) == ["postgres1"], f"the primary changed: {primaries(site)}"
    assert site.sql("postgres1", "select timeline_id from pg_control_checkpoint()") == timeline, \
        "somebody else was primary meanwhile"
    paused = [host for host in NODES if site.on(host, "ls", "/var/lib/pgmahout").count("pause")]
    assert not paused, f"automatic failover is still paused on {paused}"


def failover_moves_the_primary(site: Site) -> None:
    site.on("postgres1", "systemctl", "stop", "postgresql@15-main")
    wait_for("a standby is promoted", lambda: len(primaries(site)) == 1, 90)
    primary = primaries(site)[0]
    other = ({"postgres2", "postgres3"} - {primary}).pop()
    wait_for("the other standby follows", lambda: other in streaming(site, primary), 90)


def old_primary_becomes_a_standby(site: Site) -> None:
    """This needs no command."""
    primary = primaries(site)[0]
    wait_for("both standbys stream", lambda: len(streaming(site, primary)) == 2, 90)
    wait_for("no fence is left", lambda: site.on(
        "postgres1", "sh", "-c", "ls /var/lib/pgmahout/fence.json 2>/dev/null; :") == "")


def site_after_a_failover(site: Site) -> None:
    primary, before = primaries(site), started(site)
    site.play()
    assert primaries(site) == primary, f"the primary moved from {primary} to {primaries(site)}"
    assert started(site) == before, "a server was restarted"
    wait_for("all backends up", lambda: all_up(site))
    site.play_changing_nothing()
    site.verify()


AS_COMMITTED = kinds.Kind(lambda: Cluster("lab", ROOT / "inventories/lab"))


@pytest.fixture(scope="module")
def site(cluster):
    return Site(cluster)


@stories(site=(AS_COMMITTED, (dry_run_on_bare_hosts, first_run, second_run_changes_nothing, dry_run_on_the_deployed,
                              reload_only_setting_reloads, restart_setting_restarts_standbys, failover_moves_the_primary,
                              old_primary_becomes_a_standby, site_after_a_failover)))
def test_site(site, step):
    step(site)
