#include "preflight_command.hpp"

#include <iostream>
#include <memory>

#include "commands.hpp"
#include "controller/agent/ask_machines.hpp"
#include "controller/decide/preflight/preflight.hpp"
#include "controller/report/verification_output.hpp"
#include "inventory_options.hpp"
#include "ports/machine_shell.hpp"
#include "ports/signal_stop.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

struct PreflightOptions {
  inventory::LoadOptions load;
  bool json = false;
  bool verbose = false;
  int deadline_seconds = kPreflightSeconds;
};

model::Verification preflight_with_progress(const model::Cluster& cluster, const Tools& tools,
                                            int deadline_seconds) {
  const StatusLine status_line("checking every machine and its package sources, up to " +
                               std::to_string(deadline_seconds) + " s");
  return run_preflight(cluster, tools, deadline_seconds);
}

model::ExitCode preflight(const PreflightOptions& options) {
  const ports::SignalStop stop;
  ports::SystemClock clock;
  ports::MachineShell shell;
  const auto loaded = load_with_hosts(options.load, shell, stop.token());
  if (!loaded) return refuse(loaded.error());
  for (const auto& warning : loaded->warnings) std::cerr << "pgmahout: " << warning << "\n";
  ports::ThreadRunner runner;
  const auto verification = preflight_with_progress(
      loaded->cluster, {shell, runner, clock, stop.token()}, options.deadline_seconds);
  if (stop.token().stop_requested()) return model::ExitCode::interrupted;
  std::cout << (options.json ? report::verification_json(verification)
                             : report::verification_text(verification, report::stdout_style(),
                                                         options.verbose));
  return exit_code(verification);
}

}  // namespace

model::Verification run_preflight(const model::Cluster& cluster, const Tools& tools,
                                  int deadline_seconds) {
  const ports::Deadline deadline(tools.clock, std::chrono::seconds(deadline_seconds), tools.stop);
  const auto seen = agent::ask_machines(tools.shell, tools.runner, cluster, deadline);
  return decide::judge_preflight({cluster, seen, {}});
}

void add_preflight(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "preflight",
      "Check that the machines and the network are ready for a cluster; changes nothing");
  command->footer("example: pgmahout preflight -i inventories/mine");
  const auto options = std::make_shared<PreflightOptions>();
  add_inventory_options(*command, options->load)->required();
  command->add_flag("--json", options->json, "Print the report as JSON");
  command->add_flag("--verbose", options->verbose, "Also list the checks that are ok");
  command
      ->add_option("--deadline", options->deadline_seconds,
                   "Seconds to wait for the machines to answer")
      ->check(CLI::Range(10, 600))
      ->capture_default_str();
  command->callback([options, &action] { action = [options] { return preflight(*options); }; });
}

}  // namespace pgmahout::cli
