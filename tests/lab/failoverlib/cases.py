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
    handover,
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


# Pgpool-II moves the virtual IP then.
WITHOUT_HAPROXY = "pgmahout_haproxy: false\npgmahout_pgbouncer: false\n"

SCENARIOS = (
    Case(scenarios.lost_rows_are_seen, must_say=("1 acknowledged rows lost", "1 rows twice")),
    Case(scenarios.two_writers_are_seen, must_say=("two writers",)),
    # PgBouncer hangs where clients come in, and the primary's HAProxy is stopped. tests/drawn plays other seeds.
    *(Case(judge.drawn(seed), called=f"drawn_{seed}") for seed in (577, 167)),
    Case(scenarios.postmaster_killed),
    Case(scenarios.postmaster_killed_with_backlog),
    Case(scenarios.postmaster_killed_where_postgres_may_not_log_in),
    Case(scenarios.planned_detach),
    Case(scenarios.power_loss_primary_not_leader, "standby", row="F1"),
    Case(scenarios.power_loss_primary_in_mid_answer, "standby", row="F1"),
    Case(scenarios.power_loss_primary_and_leader, "primary", row="F1"),
    Case(scenarios.partition_primary, "standby", row="F3"),
    Case(scenarios.power_loss_leader_not_primary, "standby", row="F1"),
    Case(scenarios.standby_dies_and_returns, row="F13"),
    Case(scenarios.postmaster_frozen, row="F2"),
    Case(scenarios.host_paused_60s, row="F2"),
    Case(scenarios.all_lose_power_old_primary_first),
    Case(scenarios.all_lose_power_old_primary_second),
    Case(scenarios.all_lose_power_old_primary_last),
    Case(scenarios.all_lose_power_and_boot_at_once),
    Case(during_failover.failover_killed_after_fence, "standby", row="F7"),
    Case(during_failover.failover_killed_after_promote, "standby", row="F7"),
    Case(during_failover.failover_by_two_leaders, "standby", row="F7"),
    Case(during_failover.patroni_gate_killed, "standby", row="F7"),
    Case(during_failover.old_primary_returns_at_once, row="F9"),
    Case(during_failover.old_primary_returns_during_failover, "standby", row="F9"),
    Case(surroundings.ssh_refused, row="F14"),
    Case(surroundings.host_key_changed, "standby", row="F14"),
    Case(surroundings.agent_missing, "standby", row="F14"),
    Case(surroundings.sudo_denied, "standby", row="F14"),
    Case(ways.sshd_lets_nobody_in, "standby"),
    Case(ways.another_host_key, "standby"),
    Case(ways.no_room_for_a_fence, "standby"),
    Case(ways.no_sudo, "standby"),
    Case(surroundings.services_killed, "standby"),
    Case(surroundings.crash_on_full_disk, "standby", row="F4"),
    Case(surroundings.escalation_in_the_dark, row="F16"),
    Case(handover.firewall_reloaded_and_emptied, "standby"),
    Case(scenarios.five_changes_in_a_row, row="F17"),
    Case(scenarios.vip_left_behind, "standby", row="F16", settings=WITHOUT_HAPROXY, routes=()),
    Case(address.address_stays, row="F16"),
    Case(address.address_leaves_before_maintenance, row="F16"),
    Case(address.address_holder_loses_power, row="F1"),
    Case(address.address_holder_shuts_down, row="F16"),
    Case(address.address_holder_is_cut_off, row="F16"),
    Case(address.address_holder_has_no_guard, row="F16"),
    Case(scenarios.online_recovery, "standby"),
    Case(scenarios.online_recovery_of_the_old_primary, "standby"),
    Case(scenarios.restarted_past_the_gate),
    Case(administered.in_use_serializable_for_all, "standby", row="U1"),
    Case(administered.in_use_connect_revoked, row="U2"),
    Case(administered.in_use_superuser_password_changed, "standby", row="U3"),
    Case(administered.in_use_own_roles_locked, "standby", row="U3"),
    Case(administered.in_use_database_postgres_dropped, "standby", row="U2"),
    Case(administered.in_use_every_login_fails, row="U2"),
    Case(administered.in_use_standby_rejects_us, row="U3"),
    Case(administered.in_use_stray_file, "standby", row="U3"),
    Case(administered.in_use_typing_error, row="U3"),
    Case(held_up.in_use_reports_on_the_standbys, "standby", row="U4"),
    Case(held_up.in_use_delayed_standby, "standby", row="U5"),
    Case(held_up.in_use_disk_hangs, "standby", row="U6"),
    Case(held_up.in_use_disk_hangs, "primary", row="U6", called="in_use_disk_of_the_leader_hangs"),
    Case(held_up.in_use_disk_is_slow, row="U6"),
    Case(held_up.in_use_all_disks_hang, row="U6"),
    Case(going_back.in_use_primary_put_back, "standby", row="U7"),
    Case(going_back.in_use_primary_put_back_while_paused, "standby", row="U7"),
    Case(going_back.in_use_primary_put_back_past_the_gate, "standby", row="U7"),
    Case(going_back.in_use_only_witness_put_back, "standby", row="U8"),
    Case(left_behind.in_use_unlogged_table, row="U9"),
    Case(left_behind.in_use_logical_slot, row="U10", settings="pgmahout_postgresql_settings: {wal_level: logical}\n"),
    Case(left_behind.in_use_role_that_does_not_wait, "standby", row="U11"),
    Case(left_behind.in_use_planned_change, row="U12"),
    *(Case(scenario, "primary") for scenario in (
        remedies.remedies_of_a_standby, remedies.remedies_of_lost_standbys, remedies.remedies_of_logins,
        remedies.remedies_by_site, remedies.remedies_pgpool_by_hand,
        remedies.remedies_by_update, remedies.remedies_pgpool_lost_slot,
        remedies.remedies_pgpool_full_or_mistaken, remedies.remedies_patroni_silent, remedies.remedies_patroni_etcd)),
    *(Case(scenario, "primary", settings=WITHOUT_HAPROXY, routes=())
      for scenario in (remedies.remedies_pgpool_stopped, remedies.remedies_pgpool_address)),
    Case(remedies.remedies_pgpool_two_leaders, "standby"),
    Case(remedies.remedies_pgpool_passwords_by_the_old_primary, "standby"),
    Case(remedies.remedies_pgpool_passwords_past_the_gate, "standby"),
    Case(remedies.remedies_pgpool_passwords_by_hand, "standby"),
    Case(operations.status_of_a_cluster),
    Case(operations.switchover),
    Case(operations.failover_by_hand_while_paused),
    Case(operations.held_down_by_hand),
    Case(operations.restarted_and_reloaded),
    Case(operations.attached_by_hand),
    # status would name the client behind HAProxy, which does not encrypt.
    Case(operations.page_of_operations, fresh=True, routes=()),
    Case(operations.diagnosed),
    Case(operations.patroni_diagnosed),
    Case(stacks.patroni_restarted_asks_for_nothing),
    Case(stacks.patroni_hangs_in_its_stop),
    Case(operations.tablespace_on_the_primary_only),
    Case(operations.rejoined_by_hand, settings="pgmahout_rejoin: manual\n"),
    *(Case(drills.drill_of(scenario), called=f"drill_{scenario}", port=5000 if STACK == "patroni" else 0)
      for scenario in drills.SCENARIOS),
    Case(policies.crash_without_restart, settings="pgmahout_restart: never\n"),
    Case(policies.standbys_stopped, row="F13",
         settings="pgmahout_standbys_lost: degrade\npgmahout_durability: preferred\n"),
    # Only clients of the primary's own node still reach it, and write the rows that are lost.
    *(Case(scenario, "primary", settings="pgmahout_synchronous: 'off'\npgmahout_durability: preferred\n")
      for scenario in (policies.asynchronous_primary_lost, policies.asynchronous_primary_sees_a_freeze,
                       policies.asynchronous_primary_sees_a_freeze_of_a_cascade,
                       policies.asynchronous_primary_returns_during_a_recovery)),
)

# Scenarios that need a story of their own.
ON_REQUEST = (Case(remedies.remedies_pgpool_claim, "standby", called="five_hosts_claim"),
              Case(operations.twenty_switchovers), Case(stacks.parameters_changed),
              Case(stacks.member_left), Case(stacks.converted, called="converted_there", port=5000),
              Case(stacks.conversion_given_up, port=5000), Case(stacks.converted, called="converted_back", port=5000))

# The scenarios that run for each commit. Each adds about a minute to every run of ./test.
EACH_COMMIT = ("drawn_577", "postmaster_killed", "switchover", "power_loss_primary_and_leader")
# The release run adds these scenarios: one or two of each kind of fault. Each stack plays those that apply to it.
EACH_RELEASE = (
    "drawn_167", "postmaster_killed_with_backlog", "power_loss_primary_in_mid_answer", "partition_primary", "postmaster_frozen",
    "all_lose_power_old_primary_first", "old_primary_returns_during_failover", "ssh_refused", "crash_on_full_disk",
    "address_holder_loses_power", "address_holder_is_cut_off", "restarted_past_the_gate", "in_use_serializable_for_all",
    "in_use_connect_revoked", "in_use_reports_on_the_standbys", "in_use_disk_hangs", "in_use_primary_put_back",
    "failover_by_hand_while_paused", "restarted_and_reloaded", "f03_primary_hears_nobody", "f06_standby_promoted_by_hand",
    "f10_returned_primary_dies_again", "f13_primary_crashes_with_waiting_commits", "f20_primary_and_standby_die",
    "stopped_while_it_starts",
    "failover_killed_after_promote", "failover_by_two_leaders", "diagnosed",
    "patroni_gate_killed", "patroni_diagnosed", "patroni_hangs_in_its_stop", "patroni_etcd_without_quorum")

# Scenarios with these prefixes apply only to the stack pgpool.
OF_PGPOOL = ("failover_killed", "failover_by_two", "escalation", "vip_left", "online_recovery", "attached_by_hand",
             "page_of_operations", "diagnosed", "two_writers_are_seen", "asynchronous_primary_sees_a_freeze",
             "asynchronous_primary_returns", "remedies_pgpool", "stopped_while_it_starts")
ONLY_FOR = {"pgpool": OF_PGPOOL, "patroni": ("patroni_", "remedies_patroni")}
OF_OTHERS = tuple(prefix for stack, prefixes in ONLY_FOR.items() if stack != STACK for prefix in prefixes)

# Includes the faults that are described in files.
CASES = (*(case for case in SCENARIOS if not case.name.startswith(OF_OTHERS)), *(
    Case(fault.play, fault.leader, settings=fault.settings, row=fault.row, called=fault.name)
    for fault in faultfile.all_faults() if fault.stack in ("", STACK)))
assert {name for name in (*EACH_COMMIT, *EACH_RELEASE) if not name.startswith(OF_OTHERS)} <= {case.name for case in CASES}
