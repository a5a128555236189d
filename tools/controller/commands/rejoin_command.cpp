#include <memory>

#include "change_dialogue.hpp"
#include "clone_display.hpp"
#include "commands.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/rejoin_proposal.hpp"
#include "decide/status/evidence.hpp"
#include "model/json.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kPreviewTimeout{15000};
// A rejoin may need a full copy.
constexpr std::chrono::hours kRejoinTimeout{24};

struct RejoinOptions {
  ChangeOptions change;
  std::string node;
};

nlohmann::json request_to_follow(const std::string& primary, bool dry_run) {
  return {{"operation", "rejoin"}, {"primary", primary}, {"dry_run", dry_run}, {"by_hand", true}};
}

// Asks the node which rejoin method it would use, or why it cannot rejoin.
void ask_for_steps(Access& access, const model::Node& node, const std::string& primary,
                   model::Proposal& proposal) {
  const auto answer = agent::call(access.reach(), node, request_to_follow(primary, true),
                                  ports::Deadline(access.clock(), kPreviewTimeout));
  proposal.preconditions.push_back(
      decide::holds_if("rejoin.possible", answer, {.node = node.name, .other = primary}));
  if (answer)
    proposal.steps = {model::field<std::string>(*answer, "action", "") + ": " +
                      model::field<std::string>(*answer, "reason", "")};
}

model::Result<model::ChangeResult> rejoin_node(const RejoinOptions& options, Access& access,
                                               const std::string& primary, const Change& change) {
  const auto begun = access.clock().now();
  CloneDisplay display({options.node}, options.change.json);
  const auto answer = agent::call_as_job(
      access.reach(), *access.cluster().find(options.node), request_to_follow(primary, false),
      ports::Deadline(access.clock(), kRejoinTimeout, change.stop),
      [&](const nlohmann::json& message) { display.progress(options.node, message); });
  if (!answer) return std::unexpected(answer.error());
  const auto took = access.clock().since(begun);
  return model::ChangeResult{.what = options.node + " streams from " + primary + " (" +
                                     model::field<std::string>(*answer, "action", "") + ")",
                             .primary = primary,
                             .took_ms = took.count()};
}

model::ExitCode rejoin(const RejoinOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  const auto& cluster = (*access)->cluster();
  const ports::SignalStop stop;
  const auto reports = (*access)->poll(stop.token());
  const auto* leads = decide::gather(cluster, reports).primary;
  const std::string primary = leads == nullptr ? "" : leads->name;
  Change change{.proposal = decide::propose_rejoin(cluster, reports, options.node)};
  auto& proposal = change.proposal;
  if (const auto* node = cluster.find(options.node))
    rehearse_at(**access, *node, stop.token(), proposal);
  if (proposal.allowed() && proposal.nothing_to_do.empty())
    ask_for_steps(**access, *cluster.find(options.node), primary, proposal);
  change.question = "Make " + options.node + " a standby of " + primary +
                    "? Any data that the primary lacks is set aside.";
  change.make = [&] { return rejoin_node(options, **access, primary, change); };
  change.stop = stop.token();
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_rejoin(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "rejoin", "Make a node a standby of the primary again, by the cheapest method that works");
  command->footer("example: pgmahout rejoin postgres1 -i inventories/proxmox --dry-run");
  const auto options = std::make_shared<RejoinOptions>();
  command->add_option("node", options->node, "Node to rejoin")->required();
  add_change_options(*command, options->change);
  command->callback([options, &action] { action = [options] { return rejoin(*options); }; });
}

}  // namespace pgmahout::cli
