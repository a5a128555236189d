#include <iostream>
#include <memory>

#include "commands.hpp"
#include "facts.hpp"
#include "inventory_options.hpp"
#include "ports/machine_shell.hpp"
#include "ports/signal_stop.hpp"
#include "reachable.hpp"
#include "report/verification.hpp"
#include "verify_look.hpp"

namespace pgmahout::cli {

namespace {

struct VerifyOptions {
  inventory::LoadOptions load;
  bool json = false;
  bool verbose = false;
  VerifySettings patience;
};

void print(const model::Verification& verification, const VerifyOptions& options) {
  std::cout << (options.json ? report::verification_json(verification)
                             : report::verification_text(verification, report::stdout_style(),
                                                         options.verbose));
}

model::ExitCode verify(const VerifyOptions& options) {
  auto loaded = load_reachable(options.load);
  if (!loaded) return refuse(loaded.error());
  const ports::SignalStop stop;
  ports::SystemClock clock;
  ports::MachineShell shell;
  const auto verification =
      verify_cluster(std::move(loaded->cluster), options.load.facts.has_value(), options.patience,
                     {shell, clock, stop.token()});
  if (!verification) return refuse({verification.error()});
  if (stop.token().stop_requested()) return model::ExitCode::interrupted;
  print(*verification, options);
  return exit_code(*verification);
}

}  // namespace

void add_verify(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "verify", "Check on every node that the cluster matches the inventory; changes nothing");
  command->footer("example: pgmahout verify -i inventories/mine --settle 30");
  const auto options = std::make_shared<VerifyOptions>();
  add_inventory_options(*command, options->load)->required();
  command->add_option("--facts", options->load.facts,
                      "JSON file with host facts, or - for stdin (default: gather them)");
  command->add_flag("--json", options->json, "Print the report as JSON");
  command->add_flag("--verbose", options->verbose, "Also list the checks that are ok");
  command
      ->add_option("--deadline", options->patience.deadline_seconds,
                   "Seconds to wait for the nodes to answer")
      ->check(CLI::Range(10, 600))
      ->capture_default_str();
  command
      ->add_option("--settle", options->patience.settle_seconds,
                   "Seconds to keep retrying while a check fails")
      ->check(CLI::Range(0, 600))
      ->capture_default_str();
  command
      ->add_option("--max-lag", options->patience.limits.lag_bytes,
                   "Largest acceptable lag of a standby, in bytes of WAL")
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str();
  command->callback([options, &action] { action = [options] { return verify(*options); }; });
}

}  // namespace pgmahout::cli
