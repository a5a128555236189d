#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/decide/changes/reboot_proposal.hpp"
#include "model/json.hpp"
#include "playbook_display.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

struct RebootOptions {
  ChangeOptions change;
  decide::RebootRequest request;
  std::filesystem::path playbook;
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;
  bool end_transactions = false;
};

// The playbook gets the nodes that were confirmed, also if others have begun to wait since.
std::string reboot_variables(const RebootOptions& options, const model::Update& plan) {
  std::string nodes;
  for (const auto& each : plan.nodes) nodes += (nodes.empty() ? "" : ",") + each.node;
  return model::to_line({{"nodes", nodes},
                         {"allow_slot_loss", options.allow_slot_loss},
                         {"allow_unlogged_loss", options.allow_unlogged_loss},
                         {"end_transactions", options.end_transactions}});
}

model::ExitCode reboot_hosts(const RebootOptions& options) {
  const auto& load = options.change.access.load;
  const auto site = site_for("a reboot", options.playbook, load);
  if (!site) return refuse({site.error()});
  const auto opened = Access::open(options.change.access);
  if (!opened) return refuse(opened.error());
  Access& access = **opened;
  const ports::SignalStop stop;
  const auto reports = access.poll(stop.token());
  if (stop.token().stop_requested()) return model::ExitCode::interrupted;
  const auto evidence = decide::gather(access.cluster(), reports);
  auto request = options.request;
  request.keeps_primary =
      !options.allow_unlogged_loss && has_unlogged_rows(access, evidence, stop.token());
  Change change{.proposal = decide::propose_reboot(evidence, request),
                .question = "Reboot these hosts, one at a time?",
                .stop = stop.token()};
  if (!change.proposal.from.empty())
    ask_what_stays(access, evidence,
                   {.allow_slot_loss = options.allow_slot_loss,
                    .allow_unlogged_loss = options.allow_unlogged_loss},
                   stop.token(), change.proposal);
  foresee_update(access, evidence, stop.token(), change.proposal);
  change.make = [&]() -> model::Result<model::ChangeResult> {
    auto task = playbook_task(*site, load, access.cluster());
    task.instead = "playbooks/rolling_reboot.yml";
    task.words.insert(
        task.words.end(),
        {"-e", reboot_variables(options, change.proposal.update.value_or(model::Update{}))});
    const auto run = run_to_the_end("the reboot", task, stop.token(), options.change.json);
    if (!run) return std::unexpected(run.error());
    const auto afterwards = access.poll(stop.token());
    const auto* primary = decide::gather(access.cluster(), afterwards).primary;
    return model::ChangeResult{.what = "rebooted; all nodes are back in service",
                               .primary = primary == nullptr ? "" : primary->name,
                               .took_ms = run->took_ms};
  };
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_reboot(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "reboot", "Reboot the hosts one at a time, the primary's after a switchover");
  command->footer("example: pgmahout reboot -i inventories/mine --waiting");
  const auto options = std::make_shared<RebootOptions>();
  command->add_option("nodes", options->request.names, "Nodes to reboot (default: all)");
  add_change_options(*command, options->change);
  command->add_flag("--waiting", options->request.only_waiting,
                    "Only the nodes that wait for a reboot, as status shows");
  add_slot_loss_option(*command, options->allow_slot_loss);
  add_unlogged_loss_option(*command, options->allow_unlogged_loss);
  add_end_transactions_option(*command, options->end_transactions);
  add_playbook_option(*command, options->playbook);
  command->callback([options, &action] { action = [options] { return reboot_hosts(*options); }; });
}

}  // namespace pgmahout::cli
