"""A failover that needs much of the witness's WAL."""

import pytest
from failoverlib import told
from failoverlib.operations import expect
from failoverlib.throttles import MB, slow_link
from load import write_wal
from third_host import THIRD, WITH_A_WITNESS

pytestmark = pytest.mark.cluster(WITH_A_WITNESS)


def test_one_failover_brings_all_of_the_witnesss_wal(cluster, play):
    def link_needs_over_a_minute(trial):
        standby = trial.standbys[0]
        trial.fault(f"{standby} is cut off", lambda: cluster.lab("partition", standby))
        trial.wait_for_writes()
        write_wal(cluster, trial.primary, 400)
        earlier = {host: len(cluster.journal(host)) for host in (standby, THIRD)}
        with slow_link(cluster, THIRD, 5 * MB):
            trial.power_off(trial.primary)
            trial.repair(standby, "the standby is connected again", lambda: cluster.lab("heal"))
            trial.wait_for_writes()
        tries = [each["outcome"] for host, count in earlier.items() for each in cluster.journal(host)[count:]
                 if each.get("step", "").startswith("catch")]
        expect(trial, tries == ["done"], f"the standby's tries to catch up: {tries}")
        expect(trial, told.last_change(trial)["loss"] == "none", "the loss is not proven to be none")
        trial.boot(trial.primary)
    play(link_needs_over_a_minute)
