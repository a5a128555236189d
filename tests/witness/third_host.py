"""A cluster whose third host is a witness with 512 MB, a tagged standby, or a plain one."""

import re

from failoverlib import kinds, stacks, told, watch
from failoverlib.cluster import Cluster
from failoverlib.initial import InitialCluster
from failoverlib.operations import pgmahout
from lablib import cgroups, hosts
from lablib.lab import Lab, need

THIRD = "postgres3"
KEPT_WAL = "/var/lib/pgmahout/witness"
SEGMENTS = 4
# A drill writes as the superuser.
SETTINGS = kinds.BACKUPS + "pgmahout_superuser_from_network: true\n"
KINDS = r"      pgmahout_(witness|never_promote|no_reads|delay_seconds):.*\n"


class ThirdHostCluster(InitialCluster):
    def __init__(self, *options):
        super().__init__(("--vip", Cluster.vip, *options), settings=SETTINGS)
        self.hosts = self.inventory / "hosts.yml"
        self.read_kind()

    def read_kind(self):
        text = self.hosts.read_text()
        self.witness = THIRD if "pgmahout_witness" in text else ""
        self.delayed = THIRD if "pgmahout_delay_seconds" in text else ""
        self.never_promoted = (THIRD,) if self.delayed or "pgmahout_never_promote" in text else ()

    def make_third(self, *lines):
        """In the inventory, whose last host it is."""
        self.hosts.write_text(re.sub(KINDS, "", self.hosts.read_text()) + "".join(f"      {line}\n" for line in lines))
        self.read_kind()
        self.limit_memory()

    def limit_memory(self):
        """Returns the directory of the third host's limit."""
        lab = Lab(self.name)
        name = hosts.group_name(lab, need(lab).plan.host(THIRD))
        trees = cgroups.limited(name, 512 << 20 if self.witness else cgroups.MEMORY_MAX)
        return trees[-1] if trees else cgroups.group(name)

    def lab(self, verb, *words, seconds=300):
        said = super().lab(verb, *words, seconds=seconds)
        if verb in ("up", "boot", "renew", "snapshot", "restore"):
            self.limit_memory()
        return said


WITH_A_WITNESS = kinds.Kind(lambda: ThirdHostCluster("--witness", THIRD), kinds.deploy_with_backups, "witness")
WITH_A_THIRD_SERVER = kinds.Kind(ThirdHostCluster, kinds.deploy_with_backups, "third-server")


def succeeds(cluster, *words, seconds=600):
    ended = pgmahout(cluster, *words, seconds=seconds)
    assert ended.code == 0, ended.said
    return ended


def third_in_status(cluster):
    return pgmahout(cluster, "status", "--json").document()["nodes"][-1]


def join(trial):
    """The third host joins as what the inventory says now."""
    trial.fault("add_node.yml", lambda: stacks.playbook(trial.cluster, "playbooks/add_node.yml", "-e", f"node={THIRD}"))
    watch.refresh(trial.cluster)


def witness_gives_way(trial):
    trial.cluster.make_third()
    join(trial)


def leave_standby_behind(trial):
    """Only the witness confirms the ledger's rows meanwhile."""
    cluster, standby = trial.cluster, trial.standbys[0]
    trial.fault(f"{standby} is cut off", lambda: cluster.lab("partition", standby))
    trial.wait_for_writes()
    for _ in range(SEGMENTS):
        cluster.sql(trial.primary, "SELECT pg_logical_emit_message(true, 'filler', repeat('x', 16 << 20))")
    end = cluster.sql(trial.primary, "SELECT pg_current_wal_flush_lsn()")
    assert int(cluster.sql(standby, f"SELECT '{end}' - pg_last_wal_receive_lsn()")) > SEGMENTS * 16 << 20


def reconnect_standby(trial):
    trial.repair(trial.standbys[0], "the standby is connected again", lambda: trial.cluster.lab("heal"))


def expect_takeover(trial):
    trial.wait_for_writes()
    told.expect_replaced(trial)
    assert told.last_change(trial)["loss"] == "none"
    trial.boot(trial.primary)


def standby_replays_the_witness(trial):
    leave_standby_behind(trial)
    trial.power_off(trial.primary)
    reconnect_standby(trial)
    expect_takeover(trial)
