#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/agent/ask_machines.hpp"
#include "controller/decide/changes/alone_proposal.hpp"
#include "model/stack.hpp"
#include "ports/agent/client.hpp"
#include "ports/machine_shell.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kGoAloneTimeout{180000};

struct GoAloneOptions {
  ChangeOptions change;
  std::string survivor;
};

model::Result<model::ChangeResult> let_commit_alone(Access& access, const model::Node& node,
                                                    bool is_survivor, const std::stop_token& stop) {
  const auto deadline = [&] { return ports::Deadline(access.clock(), kGoAloneTimeout, stop); };
  const auto order = [&](const char* operation) {
    return model::without_value(
        agent::call(access.reach(), node, {{"operation", operation}}, deadline()));
  };
  auto done = order(is_survivor ? "survivor-stop" : "go-alone");
  if (!done) return std::unexpected(done.error());
  ports::MachineShell shell;
  if (is_survivor && model::traits_of(access.cluster()).runs_server)
    done = agent::revive_etcd(shell, access.cluster(), node, deadline());
  if (done && is_survivor) done = order("survivor-lead");
  if (done)
    return model::ChangeResult{
        .what = node.name + " commits alone; that ends by itself when a standby has caught up",
        .primary = node.name};
  done.error().kind = model::ErrorKind::incomplete;
  if (done.error().hint.empty()) done.error().hint = "run it again";
  return std::unexpected(done.error());
}

model::ExitCode go_alone(const GoAloneOptions& options) {
  const bool has_survivor = !options.survivor.empty();
  if (has_survivor && options.change.access.load.inventory.empty())
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "a survivor is chosen from the controller",
                    .hint = "name the inventory with -i"}});
  const auto opened = Access::open(options.change.access);
  if (!opened) return refuse(opened.error());
  Access& access = **opened;
  const ports::SignalStop stop;
  const auto reports = access.poll(stop.token());
  if (stop.token().stop_requested()) return model::ExitCode::interrupted;
  const auto evidence = decide::gather(access.cluster(), reports);
  Change change{.proposal = has_survivor ? decide::propose_survivor(evidence, options.survivor)
                                         : decide::propose_going_alone(evidence),
                .stop = stop.token(),
                .word = options.survivor};
  change.question = "Let " + change.proposal.to + " commit without a standby?";
  change.make = [&] {
    return let_commit_alone(access, *access.cluster().find(change.proposal.to), has_survivor,
                            stop.token());
  };
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_go_alone(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "go-alone", "Let the primary commit without a standby, until one has caught up");
  command->footer(
      "example: pgmahout go-alone -i inventories/mine\n"
      "when the other hosts are destroyed: pgmahout go-alone -i inventories/mine --survivor db2");
  const auto options = std::make_shared<GoAloneOptions>();
  add_change_options(*command, options->change);
  command->add_option("--survivor", options->survivor,
                      "The other hosts are lost for good: make this node the primary");
  command->callback([options, &action] { action = [options] { return go_alone(*options); }; });
}

}  // namespace pgmahout::cli
