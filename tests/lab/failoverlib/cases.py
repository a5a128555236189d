"""All scenarios, in the order in which they are played."""

from __future__ import annotations

from dataclasses import dataclass

from drawlib import judge
from failoverlib import (
    address,
    administered,
    drills,
    during_failover,
    faultfile,
    going_back,
    held_up,
    left_behind,
    operations,
    policies,
    remedies,
    scenarios,
    stacks,
    surroundings,
    ways,
)
from failoverlib.cluster import STACK
from failoverlib.trial import Scenario


@dataclass(frozen=True)
class Case:
    """A scenario with: the place of the watchdog's leader, the failures that a test of the tests must report, extra
    inventory settings, its row of the fault matrix, and whether it needs a fresh lab."""

    scenario: Scenario
    leader: str = ""
    must_say: tuple[str, ...] = ()
    settings: str = ""
    row: str = ""
    fresh: bool = False
    called: str = ""
    port: int = 0  # of the first client, where it is not the usual one
    routes: tuple[str, ...] = ("haproxy",)  # of the further clients

    @property
    def name(self) -> str:
        return self.called or self.scenario.__name__


def from_files(*names: str) -> list[Case]:
    """Of tests/lab/faults."""
    faults = {fault.name: fault for fault in faultfile.all_faults()}
    return [Case(each.play, each.leader, settings=each.settings, row=each.row, called=each.name) for each in map(faults.get, names)]


# Pgpool-II moves the virtual IP then.
WITHOUT_HAPROXY = "pgmahout_haproxy: false\npgmahout_pgbouncer: false\n"

# The scenarios that run for each commit. Each adds about a minute to every run of ./test.
EACH_COMMIT = (
    Case(judge.drawn(577), called="drawn_577"),  # PgBouncer hangs where clients come in
    Case(scenarios.postmaster_killed),
    Case(operations.switchover),
    Case(scenarios.power_loss_primary_and_leader, "primary", row="F1"))

# One or two of each kind of fault. Each stack plays those that apply to it, on what `init` writes.
CHOSEN = (
    Case(judge.drawn(167), called="drawn_167"),  # the primary's HAProxy is stopped
    Case(scenarios.postmaster_killed_with_backlog),
    Case(scenarios.power_loss_primary_in_mid_answer, "standby", row="F1"),
    Case(scenarios.partition_primary, "standby", row="F3"),
    Case(scenarios.postmaster_frozen, row="F2"),
    Case(scenarios.all_lose_power_old_primary_first),
    Case(during_failover.old_primary_returns_during_failover, "standby", row="F9"),
    Case(surroundings.ssh_refused, row="F14"),
    Case(surroundings.crash_on_full_disk, "standby", row="F4"),
    Case(address.address_holder_loses_power, row="F1"),
    Case(address.address_holder_is_cut_off, row="F16"),
    Case(scenarios.restarted_past_the_gate),
    Case(administered.in_use_serializable_for_all, "standby", row="U1"),
    Case(administered.in_use_connect_revoked, row="U2"),
    Case(held_up.in_use_reports_on_the_standbys, "standby", row="U4"),
    Case(held_up.in_use_disk_hangs, "standby", row="U6"),
    Case(going_back.in_use_primary_put_back, "standby", row="U7"),
    Case(operations.failover_by_hand_while_paused),
    Case(operations.restarted_and_reloaded),
    *from_files("f03_primary_hears_nobody", "f06_standby_promoted_by_hand", "f10_returned_primary_dies_again",
                "f13_primary_crashes_with_waiting_commits", "f20_primary_and_standby_die", "stopped_while_it_starts"),
    Case(during_failover.failover_killed_after_promote, "standby", row="F7"),
    Case(during_failover.failover_by_two_leaders, "standby", row="F7"),
    Case(operations.diagnosed),
    Case(during_failover.patroni_gate_killed, "standby", row="F7"),
    Case(operations.patroni_diagnosed),
    Case(stacks.patroni_hangs_in_its_stop),
    Case(stacks.patroni_restarted_asks_for_nothing),
    *from_files("patroni_etcd_without_quorum", "patroni_etcd_full", "patroni_frozen", "patroni_killed",
                "patroni_lease_ended_by_mistake"))

# These run with Pgpool-II alone, on the reference inventory. The first two break a guarantee, to prove that the checks notice.
OF_THE_REFERENCE = (
    Case(scenarios.lost_rows_are_seen, must_say=("1 acknowledged rows lost", "1 rows twice")),
    Case(scenarios.two_writers_are_seen, must_say=("two writers",)),
    # status would name the client behind HAProxy, which does not encrypt.
    Case(operations.page_of_operations, fresh=True, routes=()),
    Case(operations.status_of_a_cluster),
    Case(operations.attached_by_hand),
    Case(operations.tablespace_on_the_primary_only),
    Case(drills.drill_of("crash"), called="drill_crash"),
    Case(drills.drill_of("partition"), called="drill_partition"),
    Case(scenarios.planned_detach),
    Case(scenarios.power_loss_primary_not_leader, "standby", row="F1"),
    Case(scenarios.five_changes_in_a_row, row="F17"),
    Case(scenarios.online_recovery, "standby"),
    Case(ways.sshd_lets_nobody_in, "standby"),
    Case(surroundings.escalation_in_the_dark, row="F16"),
    Case(administered.in_use_own_roles_locked, "standby", row="U3"),
    Case(held_up.in_use_delayed_standby, "standby", row="U5"),
    Case(going_back.in_use_only_witness_put_back, "standby", row="U8"),
    Case(left_behind.in_use_unlogged_table, row="U9"),
    Case(left_behind.in_use_role_that_does_not_wait, "standby", row="U11"),
    Case(remedies.remedies_of_a_standby, "primary"),
    Case(remedies.remedies_of_logins, "primary"),
    *from_files("f03_primary_cut_from_standbys", "f05_standbys_crash_meanwhile", "f08_answer_of_the_promotion_is_lost",
                "f11_slot_lost_and_wal_gone", "f12_stale_history_in_the_archive", "f15_replication_not_let_in",
                "f18_replay_paused_on_both", "f19_upstream_dies", "slow_network"),
    Case(scenarios.vip_left_behind, "standby", row="F16", settings=WITHOUT_HAPROXY, routes=()),
    Case(policies.standbys_stopped, row="F13", settings="pgmahout_standbys_lost: degrade\npgmahout_durability: preferred\n"),
    # Only clients of the primary's own node still reach it, and write the rows that are lost.
    Case(policies.asynchronous_primary_lost, "primary", settings="pgmahout_synchronous: 'off'\npgmahout_durability: preferred\n"))

CONVERSION = (Case(stacks.converted, called="converted_there", port=5000), Case(stacks.converted, called="converted_back", port=5000))

# Scenarios with these prefixes apply only to that stack.
ONLY_FOR = {"pgpool": ("failover_killed", "failover_by_two", "diagnosed", "stopped_while_it_starts"), "patroni": ("patroni_",)}
OF_OTHERS = tuple(prefix for stack, prefixes in ONLY_FOR.items() if stack != STACK for prefix in prefixes)
EACH_RELEASE = tuple(case for case in CHOSEN if not case.name.startswith(OF_OTHERS))
CASES = (*EACH_COMMIT, *EACH_RELEASE, *OF_THE_REFERENCE)
