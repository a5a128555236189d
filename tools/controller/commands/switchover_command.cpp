#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/agent/order_switchover.hpp"
#include "controller/decide/changes/switchover_proposal.hpp"
#include "controller/plan/sentences.hpp"
#include "controller/ports/scheduled_time.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

struct SwitchoverOptions {
  ChangeOptions change;
  std::string to;
  std::string at;
  decide::StatusLimits limits;
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;
  bool end_transactions = false;
  bool allow_other_sorting = false;
};

class Switchover {
 public:
  Switchover(const SwitchoverOptions& options, Access& access)
      : options_(options), access_(access) {}

  [[nodiscard]] model::ExitCode run() {
    if (!options_.at.empty()) {
      const auto named = ports::moment_named(options_.at, access_.clock());
      if (!named) return refuse({named.error()});
      moment_ = *named;
    }
    poll(nullptr);
    if (stop_.token().stop_requested()) return model::ExitCode::interrupted;
    change_.question = "Make " + change_.proposal.to + " the primary of " + access_.cluster().name +
                       (moment_ ? " at " + ports::in_words(*moment_) : "") +
                       "? Clients wait for about a second.";
    change_.make = [&] { return make(); };
    change_.stop = stop_.token();
    return confirm_and_apply(options_.change, change_);
  }

 private:
  void poll(const model::Proposal* agreed) {
    const auto& cluster = access_.cluster();
    const auto reports = access_.poll(stop_.token());
    auto proposal =
        decide::propose_switchover({.cluster = cluster,
                                    .reports = reports,
                                    .to = options_.to,
                                    .limits = options_.limits,
                                    .agreed = agreed,
                                    .allow_other_sorting = options_.allow_other_sorting});
    const auto evidence = decide::gather(cluster, reports);
    const auto* from = cluster.find(proposal.from);
    const auto* to = cluster.find(proposal.to);
    if (from != nullptr && to != nullptr)
      proposal.steps = plan::switchover_steps(cluster, evidence.seen, *from, *to);
    leader_ = evidence.leader;
    if (leader_ != nullptr) rehearse_from(access_, *leader_, stop_.token(), proposal);
    ask_what_stays(access_, evidence,
                   {.allow_slot_loss = options_.allow_slot_loss,
                    .allow_unlogged_loss = options_.allow_unlogged_loss},
                   stop_.token(), proposal);
    foresee_restarts(access_, evidence, {proposal.from}, stop_.token(), proposal);
    change_.proposal = std::move(proposal);
  }

  // The user confirmed earlier; since then the primary may have changed or a node may have failed.
  [[nodiscard]] model::Result<void> wait_and_check_again() {
    print_step(options_.change, "waiting until " + ports::in_words(*moment_));
    if (auto waited = ports::wait_for(*moment_, access_.clock(), stop_.token()); !waited)
      return waited;
    const auto agreed = change_.proposal;
    poll(&agreed);
    if (stop_.token().stop_requested())
      return std::unexpected(model::Error{.kind = model::ErrorKind::interrupted,
                                          .what = "interrupted before it began; nothing was done"});
    if (change_.proposal.allowed()) return {};
    return show_proposal(options_.change, change_.proposal);
  }

  // Requests exactly the nodes that the proposal showed, whether or not --to was given.
  [[nodiscard]] model::Result<model::ChangeResult> make() {
    if (moment_)
      if (const auto ready = wait_and_check_again(); !ready) return std::unexpected(ready.error());
    return access_.alone("switchover", stop_.token(), [&] { return order(); });
  }

  [[nodiscard]] model::Result<model::ChangeResult> order() {
    const auto begun = access_.clock().now();
    const ports::Deadline deadline(access_.clock(), agent::kSwitchoverTimeout, stop_.token());
    const auto& proposal = change_.proposal;
    const auto primary = agent::order_switchover(
        access_.reach(), {*leader_, proposal.from, proposal.to, options_.end_transactions},
        deadline, progress_printer(options_.change));
    if (!primary) return std::unexpected(primary.error());
    if (!options_.to.empty() && *primary != proposal.to)
      return std::unexpected(model::Error{
          .kind = model::ErrorKind::incomplete,
          .what = *primary + " is primary now, because " + proposal.to + " could not take over",
          .hint = "pgmahout diagnose " + proposal.to + " may say why; then run it again"});
    const auto took = access_.clock().since(begun).count();
    return model::ChangeResult{.what = *primary + " is primary, and all nodes follow it",
                               .primary = *primary,
                               .took_ms = took};
  }

  const SwitchoverOptions& options_;
  Access& access_;
  ports::SignalStop stop_;
  std::optional<ports::WallTime> moment_;  // empty: start at once
  Change change_;
  const model::Node* leader_ = nullptr;
};

model::ExitCode switchover(const SwitchoverOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  return Switchover(options, **access).run();
}

}  // namespace

void add_switchover(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "switchover", "Make a standby the primary in a planned change, without data loss");
  command->footer(
      "example: pgmahout switchover -i inventories/proxmox --to postgres2 --dry-run\n"
      "on a node: pgmahout switchover --to postgres2 --at 03:30 --yes");
  const auto options = std::make_shared<SwitchoverOptions>();
  add_change_options(*command, options->change);
  add_slot_loss_option(*command, options->allow_slot_loss);
  add_unlogged_loss_option(*command, options->allow_unlogged_loss);
  add_end_transactions_option(*command, options->end_transactions);
  add_other_sorting_option(*command, options->allow_other_sorting);
  command->add_option("--to", options->to, "Node to become primary (default: the best candidate)");
  command->add_option("--at", options->at,
                      "Start at this local time, HH:MM or YYYY-MM-DDTHH:MM; checks and asks now, "
                      "and checks again then");
  command
      ->add_option("--max-lag", options->limits.lag_bytes,
                   "Largest acceptable lag of that node, in bytes")
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str();
  command->callback([options, &action] { action = [options] { return switchover(*options); }; });
}

}  // namespace pgmahout::cli
