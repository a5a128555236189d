#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/agent/order_switchover.hpp"
#include "controller/decide/changes/left_behind.hpp"
#include "controller/decide/changes/restart_proposal.hpp"
#include "decide/status/evidence.hpp"
#include "decide/status/node_status.hpp"
#include "model/stack.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kRestartTimeout{250000};
constexpr ports::Duration kReattachTimeout{90000};
constexpr ports::Duration kReattachPoll{500};

struct RestartOptions {
  ChangeOptions change;
  std::vector<std::string> nodes;
  bool in_place = false;
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;
  bool end_transactions = false;
};

model::Error with_rest(model::Error error, const std::string& node, bool begun) {
  const bool interrupted = error.kind == model::ErrorKind::interrupted;
  if (!interrupted && (begun || error.kind == model::ErrorKind::no_answer))
    error.kind = model::ErrorKind::incomplete;
  error.what = node + ": " + error.what;
  error.hint += std::string(error.hint.empty() ? "" : "; ") + "run it again to continue";
  return error;
}

// Restarts one node at a time. A second run restarts the finished nodes again, which is harmless.
class Restart {
 public:
  Restart(const RestartOptions& options, Access& access) : options_(options), access_(access) {}

  [[nodiscard]] model::ExitCode run() {
    const auto reports = access_.poll(stop_.token());
    if (stop_.token().stop_requested()) return model::ExitCode::interrupted;
    decide::RestartRequest request{access_.cluster(), reports, options_.nodes, options_.in_place};
    request.in_place = in_place_ =
        options_.in_place ||
        (!options_.allow_unlogged_loss && decide::restart_order(request).primary != nullptr &&
         has_unlogged_rows(access_, decide::gather(access_.cluster(), reports), stop_.token()));
    const auto restart = [&] {
      const auto mute = decide::servers_to_revive(request);
      return mute.empty() ? make(decide::restart_order(request), reports) : revive(mute);
    };
    const Change change{.proposal = propose(request),
                        .question = "Restart PostgreSQL on these nodes, one at a time?",
                        .make = [&] { return access_.alone("restart", stop_.token(), restart); },
                        .stop = stop_.token()};
    return confirm_and_apply(options_.change, change);
  }

 private:
  [[nodiscard]] std::string manager() const { return model::traits_of(access_.cluster()).manager; }

  // Rehearses on every node first, so that a problem does not surface halfway through.
  [[nodiscard]] model::Proposal propose(const decide::RestartRequest& request) {
    auto proposal = decide::propose_restart(request);
    if (!decide::servers_to_revive(request).empty()) return proposal;
    const auto order = decide::restart_order(request);
    for (const auto* node : order.standbys) rehearse_at(access_, *node, stop_.token(), proposal);
    const auto evidence = decide::gather(request.cluster, request.reports);
    foresee_restarts(access_, evidence, request.names, stop_.token(), proposal);
    if (order.primary == nullptr) return proposal;
    if (in_place_ && !options_.in_place) proposal.notes.emplace_back(decide::kKeepsUnloggedRows);
    if (const auto* acting = request.in_place ? order.primary : evidence.leader)
      rehearse_from(access_, *acting, stop_.token(), proposal);
    if (!request.in_place)
      ask_what_stays(access_, evidence,
                     {.allow_slot_loss = options_.allow_slot_loss,
                      .allow_unlogged_loss = options_.allow_unlogged_loss},
                     stop_.token(), proposal);
    return proposal;
  }

  [[nodiscard]] model::Result<model::ChangeResult> make(const decide::RestartOrder& order,
                                                        const model::Reports& reports) {
    const auto* primary = decide::gather(access_.cluster(), reports).primary;
    bool begun = false;
    for (const auto* node : order.standbys) {
      if (auto done = restart_standby(*node, *primary); !done)
        return std::unexpected(with_rest(done.error(), node->name, begun));
      begun = true;
    }
    if (order.primary == nullptr)
      return model::ChangeResult{.what = "restarted; all of them are streaming",
                                 .primary = primary->name};
    return in_place_ ? restart_in_place(*order.primary, begun)
                     : restart_primary_by_switchover(order, begun);
  }

  [[nodiscard]] model::Result<model::ChangeResult> revive(
      const std::vector<const model::Node*>& nodes) {
    std::vector<std::string> names;
    for (const auto* node : nodes) {
      print_step(options_.change, "restarting " + node->name);
      const auto answer =
          agent::call(access_.reach(), *node, {{"operation", "revive"}},
                      ports::Deadline(access_.clock(), kRestartTimeout, stop_.token()));
      if (!answer) return std::unexpected(with_rest(answer.error(), node->name, !names.empty()));
      names.push_back(node->name);
    }
    return model::ChangeResult{
        .what = decide::listed(names, "admits", "admit") +
                " logins again, or will as a standby; no other node was restarted"};
  }

  [[nodiscard]] model::Result<model::ChangeResult> restart_in_place(const model::Node& primary,
                                                                    bool begun) {
    print_step(options_.change, "restarting " + primary.name + " in place");
    nlohmann::json request{{"operation", "restart-primary"}};
    if (options_.end_transactions) request["end_transactions"] = true;
    const auto answer =
        agent::call(access_.reach(), primary, request,
                    ports::Deadline(access_.clock(), agent::kSwitchoverTimeout, stop_.token()));
    if (!answer) return std::unexpected(with_rest(answer.error(), primary.name, begun));
    for (const auto& node : access_.cluster().nodes)
      if (auto done = &node == &primary ? model::Result<void>{} : wait_until_used(node); !done)
        return std::unexpected(with_rest(done.error(), node.name, true));
    return model::ChangeResult{.what = "restarted; " + primary.name + " is still primary",
                               .primary = primary.name};
  }

  [[nodiscard]] model::Result<void> restart_standby(const model::Node& node,
                                                    const model::Node& primary) {
    print_step(options_.change, "restarting " + node.name);
    const auto answer =
        agent::call(access_.reach(), node, {{"operation", "restart"}, {"primary", primary.name}},
                    ports::Deadline(access_.clock(), kRestartTimeout, stop_.token()),
                    progress_printer(options_.change));
    if (!answer) return std::unexpected(answer.error());
    return wait_until_used(node);
  }

  // The next node is stopped only after this one is back in service.
  [[nodiscard]] model::Result<void> wait_until_used(const model::Node& node) {
    const ports::Deadline deadline(access_.clock(), kReattachTimeout, stop_.token());
    const auto used = [&] { return stop_.token().stop_requested() || is_used(node); };
    if (ports::wait_until(used, deadline, kReattachPoll) && !deadline.stopped()) {
      print_step(
          options_.change,
          node.name + (node.is_backend() ? " streams, and " + manager() + " uses it" : " follows"));
      return {};
    }
    if (deadline.stopped())
      return std::unexpected(model::Error{.kind = model::ErrorKind::interrupted,
                                          .what = "interrupted after the node was restarted"});
    return std::unexpected(model::Error{.kind = model::ErrorKind::incomplete,
                                        .what = manager() + " has not put the node back in service",
                                        .hint = "see pgmahout status"});
  }

  [[nodiscard]] bool is_used(const model::Node& node) {
    const auto reports = access_.poll(stop_.token());
    const auto evidence = decide::gather(access_.cluster(), reports);
    if (!node.is_backend()) return evidence.is_in_place(node);
    const auto* views = decide::leading_views(evidence);
    return views != nullptr && evidence.streams(node) &&
           std::ranges::any_of(*views,
                               [&](const auto& view) { return view.id == node.id && view.up; });
  }

  // Restarts the primary by a switchover. The leader is looked up again, because the standbys have
  // restarted since the proposal.
  [[nodiscard]] model::Result<model::ChangeResult> restart_primary_by_switchover(
      const decide::RestartOrder& order, bool begun) {
    if (order.successor == nullptr)
      return std::unexpected(with_rest({.kind = model::ErrorKind::refused,
                                        .what = "no standby can take over as primary",
                                        .hint = "see pgmahout status"},
                                       order.primary->name, begun));
    print_step(options_.change, "restarting " + order.primary->name + ": " + order.successor->name +
                                    " takes over as primary");
    const auto reports = access_.poll(stop_.token());
    const auto* leader = decide::gather(access_.cluster(), reports).leader;
    if (leader == nullptr)
      return std::unexpected(
          with_rest({.kind = model::ErrorKind::failed,
                     .what = "there is no " + manager() + " leader at the moment"},
                    order.primary->name, begun));
    const auto primary = agent::order_switchover(
        access_.reach(),
        {*leader, order.primary->name, order.successor->name, options_.end_transactions},
        ports::Deadline(access_.clock(), agent::kSwitchoverTimeout, stop_.token()),
        progress_printer(options_.change));
    if (!primary) return std::unexpected(with_rest(primary.error(), order.primary->name, begun));
    return model::ChangeResult{.what = "restarted; " + *primary + " is primary now",
                               .primary = *primary};
  }

  const RestartOptions& options_;
  Access& access_;
  ports::SignalStop stop_;
  bool in_place_ = false;
};

model::ExitCode restart(const RestartOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  return Restart(options, **access).run();
}

}  // namespace

void add_restart(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("restart",
                                         "Restart PostgreSQL to apply parameters that need it: "
                                         "standbys first, then the primary by a switchover");
  command->footer("example: pgmahout restart -i inventories/proxmox --dry-run");
  const auto options = std::make_shared<RestartOptions>();
  command->add_option("nodes", options->nodes, "Nodes to restart (default: all)");
  add_change_options(*command, options->change);
  command->add_flag("--in-place", options->in_place,
                    "Restart the primary as the primary: clients wait longer, but unlogged tables "
                    "and logical slots stay");
  add_slot_loss_option(*command, options->allow_slot_loss);
  add_unlogged_loss_option(*command, options->allow_unlogged_loss);
  add_end_transactions_option(*command, options->end_transactions);
  command->callback([options, &action] { action = [options] { return restart(*options); }; });
}

}  // namespace pgmahout::cli
