"""A cluster whose third host is a witness with 512 MB."""

import time

from failoverlib import kinds, told
from failoverlib.cluster import Cluster
from failoverlib.initial import InitialCluster
from failoverlib.operations import pgmahout
from lablib import cgroups, hosts
from lablib.lab import Lab, need

THIRD = "postgres3"
KEPT_WAL = "/var/lib/pgmahout/witness"
SEGMENTS = 4
# Far longer than a failover that works.
REFUSING_SECONDS = 25
# A drill writes as the superuser.
SETTINGS = kinds.BACKUPS + "pgmahout_superuser_from_network: true\n"


class ThirdHostCluster(InitialCluster):
    def __init__(self):
        super().__init__(("--vip", Cluster.vip, "--witness", THIRD), settings=SETTINGS)
        self.witness = THIRD

    def limit_memory(self):
        """Returns the directory of the third host's limit."""
        lab = Lab(self.name)
        name = hosts.group_name(lab, need(lab).plan.host(THIRD))
        trees = cgroups.limited(name, 512 << 20)
        return trees[-1] if trees else cgroups.group(name)

    def lab(self, verb, *words, seconds=300):
        said = super().lab(verb, *words, seconds=seconds)
        if verb in ("up", "boot", "renew", "snapshot", "restore"):
            self.limit_memory()
        return said


WITH_A_WITNESS = kinds.Kind(ThirdHostCluster, kinds.deploy_with_backups, "witness")


def succeeds(cluster, *words, seconds=600):
    ended = pgmahout(cluster, *words, seconds=seconds)
    assert ended.code == 0, ended.said
    return ended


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


def a_wiped_witness_vouches_for_nothing(trial):
    leave_standby_behind(trial)
    trial.power_off(trial.primary)
    trial.cluster.on(THIRD, "sh", "-ec", f"systemctl stop pgmahout-guard; rm -r {KEPT_WAL}*; systemctl start pgmahout-guard")
    reconnect_standby(trial)
    time.sleep(REFUSING_SECONDS)
    assert trial.cluster.sql(trial.standbys[0], "SELECT pg_is_in_recovery()") == "t"
    told.expect_finding(trial, "witness.not_vouching", THIRD, "no WAL")
    trial.boot(trial.primary)


def the_servers_are_cut_apart(trial):
    trial.fault("only the witness reaches both", lambda: trial.cluster.lab("partition", trial.primary, "--from", trial.standbys[0]))
    time.sleep(10)
    trial.wait_for_writes()
    trial.repair(trial.primary, "it ends", lambda: trial.cluster.lab("heal"))
