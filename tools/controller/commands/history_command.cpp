#include <iostream>
#include <memory>

#include "access.hpp"
#include "commands.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/decide/history/history.hpp"
#include "controller/report/history_output.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

struct HistoryOptions {
  AccessOptions access;
  bool json = false;
  int deadline_seconds = 15;
};

model::ExitCode history(const HistoryOptions& options) {
  const auto access = Access::open(options.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  const ports::Deadline deadline((*access)->clock(), std::chrono::seconds(options.deadline_seconds),
                                 stop.token());
  const auto& cluster = (*access)->cluster();
  const auto histories =
      agent::ask_history((*access)->reach(), (*access)->runner(), cluster, deadline);
  if (stop.token().stop_requested()) return model::ExitCode::interrupted;
  const auto merged = decide::merge_history(cluster.name, histories);
  std::cout << (options.json ? report::history_json(merged)
                             : report::history_text(merged, report::stdout_style()));
  return exit_code(merged);
}

}  // namespace

void add_history(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "history", "Show each change of primary: timeline, time, reason, nodes and data loss");
  const auto options = std::make_shared<HistoryOptions>();
  command->footer(
      "example: pgmahout history -i inventories/proxmox\non a node: pgmahout history --json");
  add_access(*command, options->access);
  command->add_flag("--json", options->json, "Print the history as JSON");
  command
      ->add_option("--deadline", options->deadline_seconds,
                   "Seconds to wait for the nodes to answer")
      ->check(CLI::Range(1, 600))
      ->capture_default_str();
  command->callback([options, &action] { action = [options] { return history(*options); }; });
}

}  // namespace pgmahout::cli
