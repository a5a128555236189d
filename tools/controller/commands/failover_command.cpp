#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/decide/changes/failover_proposal.hpp"
#include "controller/plan/sentences.hpp"
#include "decide/status/evidence.hpp"
#include "model/json.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kFailoverTimeout{75000};

struct FailoverOptions {
  ChangeOptions change;
  std::string to;
  bool allow_data_loss = false;
  bool allow_other_sorting = false;
};

// Prefers the leader's node, so that the leader learns of the change at once. Any other node that
// answers can run the failover too.
const model::Node* executor(const decide::Evidence& evidence) {
  if (evidence.leader != nullptr && evidence.report(*evidence.leader) != nullptr)
    return evidence.leader;
  for (const auto& node : evidence.cluster.nodes)
    if (evidence.server(node) != nullptr) return &node;
  return nullptr;
}

model::ChangeResult failover_result(const nlohmann::json& answer, std::int64_t took_ms) {
  const auto primary = model::field<std::string>(answer, "primary", "");
  const auto loss = model::field<std::string>(answer, "loss", "");
  return {.what = primary + " is primary" + (loss.empty() ? "" : "; lost: " + loss),
          .primary = primary,
          .took_ms = took_ms};
}

model::Result<model::ChangeResult> fail_over(const FailoverOptions& options, Access& access,
                                             const model::Node& where, const Change& change) {
  const auto& proposal = change.proposal;
  const auto begun = access.clock().now();
  const nlohmann::json request{{"operation", "failover"},
                               {"lost", proposal.from},
                               {"to", options.to},
                               {"allow_data_loss", options.allow_data_loss}};
  print_step(options.change, "running the failover on " + where.name);
  const auto answer = agent::call(access.reach(), where, request,
                                  ports::Deadline(access.clock(), kFailoverTimeout, change.stop),
                                  progress_printer(options.change));
  if (!answer) return std::unexpected(answer.error());
  return failover_result(*answer, access.clock().since(begun).count());
}

model::ExitCode failover(const FailoverOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  const auto& cluster = (*access)->cluster();
  const ports::SignalStop stop;
  const auto reports = (*access)->poll(stop.token());
  const auto evidence = decide::gather(cluster, reports);
  Change change{.proposal =
                    decide::propose_failover({.cluster = cluster,
                                              .reports = reports,
                                              .to = options.to,
                                              .allow_data_loss = options.allow_data_loss,
                                              .allow_other_sorting = options.allow_other_sorting})};
  if (const auto* lost = cluster.find(change.proposal.from))
    change.proposal.steps = plan::failover_steps(cluster, evidence.seen, *lost, change.proposal.to);
  ask_what_stays(**access, evidence, {.is_orderly = false}, stop.token(), change.proposal);
  change.question = "Replace " + change.proposal.from + " as primary of " + cluster.name +
                    (options.allow_data_loss ? ", even if commits are lost?" : "?");
  const auto* where = executor(evidence);
  change.make = [&] { return fail_over(options, **access, *where, change); };
  change.stop = stop.token();
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_failover(CLI::App& app, Action& action) {
  CLI::App* command =
      app.add_subcommand("failover", "Promote a standby manually when the cluster has no primary");
  command->footer(
      "example: pgmahout failover -i inventories/proxmox --dry-run\n"
      "on a node: pgmahout failover --to postgres3 --allow-data-loss");
  const auto options = std::make_shared<FailoverOptions>();
  add_change_options(*command, options->change);
  command->add_option("--to", options->to, "Preferred standby among those with the most WAL");
  add_other_sorting_option(*command, options->allow_other_sorting);
  command->add_flag("--allow-data-loss", options->allow_data_loss,
                    "Promote even without proof that all acknowledged commits survive");
  command->callback([options, &action] { action = [options] { return failover(*options); }; });
}

}  // namespace pgmahout::cli
