"""All scenarios, in the order in which they are played."""

from __future__ import annotations

from dataclasses import dataclass

from drawlib import judge
from failoverlib import address, administered, drills, during_failover, faultfile, going_back, held_up, operations, scenarios, stacks, surroundings
from failoverlib.cluster import STACK
from failoverlib.trial import Scenario


@dataclass(frozen=True)
class Case:
    """A scenario, the place of the watchdog's leader, and the failures that a test of the tests must report."""

    scenario: Scenario
    leader: str = ""
    must_say: tuple[str, ...] = ()
    called: str = ""
    routes: tuple[str, ...] = ("haproxy",)  # of the further clients

    @property
    def name(self) -> str:
        return self.called or self.scenario.__name__


def from_files(*names: str) -> list[Case]:
    """Of tests/lab/faults."""
    faults = {fault.name: fault for fault in faultfile.all_faults()}
    return [Case(each.play, each.leader, called=each.name) for each in map(faults.get, names)]


# The scenarios that run for each commit. Each adds about a minute to every run of ./test.
EACH_COMMIT = (
    Case(judge.drawn(577), called="drawn_577"),  # PgBouncer hangs where clients come in
    Case(scenarios.postmaster_killed),
    Case(operations.switchover),
    Case(scenarios.power_loss_primary_and_leader, "primary"))

# One or two of each kind of fault. Each stack plays those that apply to it, on what `init` writes.
CHOSEN = (
    Case(judge.drawn(167), called="drawn_167"),  # the primary's HAProxy is stopped
    Case(scenarios.power_loss_primary_in_mid_answer, "standby"),
    Case(scenarios.partition_primary, "standby"),
    Case(scenarios.postmaster_frozen),
    Case(scenarios.all_lose_power_old_primary_first),
    Case(during_failover.old_primary_returns_during_failover, "standby"),
    Case(surroundings.ssh_refused),
    Case(surroundings.crash_on_full_disk, "standby"),
    Case(address.address_holder_loses_power),
    Case(address.address_holder_is_cut_off),
    Case(scenarios.restarted_past_the_gate),
    Case(administered.in_use_serializable_for_all, "standby"),
    Case(administered.in_use_connect_revoked),
    Case(held_up.in_use_reports_on_the_standbys, "standby"),
    Case(held_up.in_use_disk_hangs, "standby"),
    Case(going_back.in_use_primary_put_back, "standby"),
    Case(operations.failover_by_hand_while_paused),
    Case(operations.restarted_and_reloaded),
    *from_files("f03_primary_hears_nobody", "f06_standby_promoted_by_hand", "f10_returned_primary_dies_again",
                "f13_primary_crashes_with_waiting_commits", "f20_primary_and_standby_die", "stopped_while_it_starts"),
    Case(during_failover.failover_killed_after_promote, "standby"),
    Case(during_failover.failover_by_two_leaders, "standby"),
    Case(operations.diagnosed),
    Case(during_failover.patroni_gate_killed, "standby"),
    Case(operations.patroni_diagnosed),
    Case(stacks.patroni_hangs_in_its_stop),
    Case(stacks.patroni_restarted_asks_for_nothing),
    *from_files("patroni_etcd_without_quorum", "patroni_etcd_full", "patroni_frozen", "patroni_killed",
                "patroni_lease_ended_by_mistake"),
    Case(scenarios.postmaster_killed_with_backlog))  # last, because each later rewind would copy its WAL

# These run with Pgpool-II alone, on the reference inventory. The last two break a guarantee, to prove that the checks notice.
OF_THE_REFERENCE = (
    # status would name the client behind HAProxy, which does not encrypt.
    Case(operations.page_of_operations, routes=()),
    Case(operations.attached_by_hand),
    Case(drills.drill_of("partition"), called="drill_partition"),
    Case(scenarios.online_recovery, "standby"),
    Case(surroundings.escalation_in_the_dark),
    Case(scenarios.lost_rows_are_seen, must_say=("1 acknowledged rows lost", "1 rows twice")),
    Case(scenarios.two_writers_are_seen, must_say=("two writers",)))

# Scenarios with these prefixes apply only to that stack.
ONLY_FOR = {"pgpool": ("failover_killed", "failover_by_two", "diagnosed", "stopped_while_it_starts"), "patroni": ("patroni_",)}
OF_OTHERS = tuple(prefix for stack, prefixes in ONLY_FOR.items() if stack != STACK for prefix in prefixes)
EACH_RELEASE = tuple(case for case in CHOSEN if not case.name.startswith(OF_OTHERS))
CASES = (*EACH_COMMIT, *EACH_RELEASE, *OF_THE_REFERENCE)
