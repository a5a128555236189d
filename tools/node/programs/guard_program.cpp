#include <array>
#include <iostream>
#include <stop_token>
#include <string_view>

#include "decide/present_primary.hpp"
#include "health_port.hpp"
#include "model/stack.hpp"
#include "node/act/alone/alone_keeper.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/configuration/last_good.hpp"
#include "node/act/entrance/entrance_keeper.hpp"
#include "node/act/entrance/own_door.hpp"
#include "node/act/expiring_notes.hpp"
#include "node/act/fence.hpp"
#include "node/act/guard/delay_marks.hpp"
#include "node/act/guard/freshness_watch.hpp"
#include "node/act/ladder/ladders.hpp"
#include "node/act/login_keeper.hpp"
#include "node/act/manager.hpp"
#include "node/act/patroni/crashed_primary.hpp"
#include "node/act/patroni/promotion.hpp"
#include "node/act/patroni/service.hpp"
#include "node/act/pause.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/pooler/lookup_keeper.hpp"
#include "node/act/prerequisites.hpp"
#include "node/act/process/tool.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/act/restart.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/act/sites/heal_by_role.hpp"
#include "node/act/sites/site_watch.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/observe/reboot.hpp"
#include "node/ports/local/icmp_echo.hpp"
#include "node/ports/local/sign_of_life.hpp"
#include "ports/machine_shell.hpp"
#include "programs.hpp"

namespace pgmahout {

namespace {

constexpr ports::Duration kGate{20000};
constexpr ports::Duration kHealthPortInterval{1000};

// The manager's part may end with an error. The others end with it, so that systemd sees the
// failure.
model::Result<void> run_with_others(
    const act::Context& context, const std::function<model::Result<void>()>& managers_part,
    const std::vector<std::function<void(const act::Context&)>>& others) {
  std::stop_source part_ended;
  act::Context beside = context;
  beside.deadline = ports::Deadline(context.deadline.clock(), context.deadline.remaining(),
                                    part_ended.get_token());
  model::Result<void> ended;
  std::vector<std::function<void()>> tasks{[&] {
    ended = managers_part();
    part_ended.request_stop();
  }};
  for (const auto& other : others) tasks.emplace_back([&] { other(beside); });
  context.runner.run(tasks);
  return ended;
}

model::Result<void> watch(const act::Context& context) {
  const auto alive = ports::local::give_signs_of_life();
  ports::local::IcmpEcho echo;
  act::LastObservation last_observation;
  if (!context.cluster.proxy.wanted) return context.manager.watch(context, echo, last_observation);
  act::Doors doors;
  HealthPort health(context, last_observation, doors);
  return run_with_others(
      context, [&] { return context.manager.watch(context, echo, last_observation); },
      {[&](const auto& own) { act::poll_until_stopped(health, own.deadline, kHealthPortInterval); },
       [&](const auto& own) { act::FreshnessWatch(own, last_observation).run(); },
       [&](const auto& own) { act::keep_entrance(own, echo, last_observation, doors); }});
}

// For site.yml, which reads the log line.
model::Result<void> put_back_logins(const act::Context& context) {
  auto statements = act::LoginKeeper(context).put_back();
  // A database that fails here is a finding of status, and no reason to stop the run.
  if (statements && context.cluster.pooler.wanted)
    *statements += act::LookupKeeper(context).put_back().value_or(0);
  if (statements && *statements > 0) context.log.info("changed: {} statements", *statements);
  return model::without_value(statements);
}

// A unit passes the id of its main process, and none after a crash. Clients then wait for the
// restart, which is quicker than a move.
model::Result<void> leave(const act::Context& context, bool is_planned) {
  if (is_planned) act::leave_entrance(context);
  return {};
}

model::Result<void> print_reason_to_reboot(const act::Context& context) {
  std::cout << observe::reason_to_reboot(context.server.postmaster());
  return {};
}

model::Result<void> heal_own_site(const act::Context& context) {
  const auto new_shell = [] { return std::make_unique<ports::MachineShell>(); };
  return run_with_others(context, [&] { return context.manager.heal(context, new_shell); },
                         {act::keep_prerequisites, act::mark_time_for_delay, act::climb_ladders,
                          act::keep_alone_records, act::end_lapsed_pauses});
}

model::Result<void> heal(const act::Context& context) {
  const auto alive = ports::local::give_signs_of_life();
  if (!context.cluster.other_site.exists()) return heal_own_site(context);
  return act::sites::heal_by_role(context, heal_own_site);
}

// While a node is fenced, a rewind or a restore may be at work in its files.
void arrange_storage(const act::Context& context) {
  if (context.server.postmaster() || act::read_fence(context).value_or(model::Fence{})) return;
  if (const auto done = act::arrange_wal(context); !done)
    context.log.error("its WAL stays where it is: {}", to_string(done.error()));
}

void choose_configuration(const act::Context& context) {
  if (!context.server.postmaster())
    act::put_back_after_failed_start(context, [&] { return act::last_fatal(context); });
}

// Patroni's unit starts Patroni, which calls "starting" for each server.
model::Result<void> pass_gates(const act::Context& context) {
  const bool starts_server = !model::traits_of(context.cluster).runs_server;
  if (act::is_noted(context, model::kMakesWayNote))
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "PostgreSQL stays down until the primary has started"});
  if (starts_server) arrange_storage(context);
  auto passed = act::note_start_without_names(context);
  if (passed) passed = act::sites::pass_site_gate(act::within(context, kGate));
  if (passed) passed = context.manager.pass_gate(act::within(context, kGate));
  if (passed && starts_server) choose_configuration(context);
  return passed;
}

model::Result<void> start_for_patroni(const act::Context& context) {
  auto allowed = act::patroni::allow_server_start(context);
  if (!allowed) return allowed;
  arrange_storage(context);
  choose_configuration(context);
  if (const auto done = act::patroni::end_locks_of_crashed_primary(context); !done)
    context.log.error("its crash recovery has failed: {}", to_string(done.error()));
  return {};
}

// Patroni asks for it when it finds the data directory empty.
model::Result<void> copy_for_patroni(const act::Context& context) {
  constexpr std::chrono::minutes kCopyStandstill{10};
  const auto seen = act::poll_servers(context);
  const auto* primary = decide::present_primary(seen, context.cluster.replication, context.self.id);
  if (primary == nullptr)
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "there is no primary to copy from"});
  return model::without_value(act::clone::run(act::within(context, kCopyStandstill),
                                              {.primary = context.cluster.at(primary->id),
                                               .spares_link = true,
                                               .manager_waits = true,
                                               .on_progress = [](const auto& /*progress*/) {}}));
}

// The role shows what this prints.
model::Result<void> restart_beside(const act::Context& context, const std::string& name) {
  const auto* primary = context.cluster.find(name);
  if (primary == nullptr)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::usage, .what = "the cluster has no node " + name});
  const auto done = act::restart_for_playbook(context, *primary);
  if (done) return done;
  auto error = act::with_last_fatal(context, done.error());
  std::cout << error.what << (error.hint.empty() ? "" : "; " + error.hint);
  return std::unexpected(std::move(error));
}

struct Verb {
  std::string_view name;
  model::Result<void> (*body)(const act::Context& context);
};

// "gate" is what systemd runs before PostgreSQL; "watch" and "heal" are services, and the roles run
// "logins", "reboot-reason" and "restart PRIMARY". The others are for Patroni and its unit.
constexpr std::array<Verb, 12> kVerbs{{{"gate", pass_gates},
                                       {"promotion", act::patroni::pass_promotion_gate},
                                       {"stopping", act::patroni::stop_for_switchover},
                                       {"starting", start_for_patroni},
                                       {"started", act::patroni::await_server},
                                       {"restart", act::patroni::restart_server},
                                       {"reload", act::patroni::reload_service},
                                       {"copy", copy_for_patroni},
                                       {"watch", watch},
                                       {"heal", heal},
                                       {"logins", put_back_logins},
                                       {"reboot-reason", print_reason_to_reboot}}};

model::Result<void> run(const act::Context& context, const std::vector<std::string>& arguments) {
  if (arguments.front() == "leave") return leave(context, arguments.size() > 1);
  if (arguments.front() == "restart" && arguments.size() > 1)
    return restart_beside(context, arguments.at(1));
  for (const auto& verb : kVerbs)
    if (verb.name == arguments.front()) return verb.body(context);
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::usage,
      .what = "unknown command: " + arguments.front(),
      .hint = "the commands are gate, watch, heal, logins, reboot-reason and leave; with "
              "Patroni also promotion, stopping, starting, started, restart, reload and copy"});
}

}  // namespace

int run_guard(int argc, char** argv) {
  constexpr std::chrono::hours kYears{24 * 365 * 20};
  return act::run_tool({.name = "guard", .arguments = 1, .deadline = kYears, .body = run}, argc,
                       argv);
}

}  // namespace pgmahout
