#include "verify_command.hpp"

#include <iostream>
#include <memory>

#include "commands.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/agent/inspect_nodes.hpp"
#include "controller/observe/expect.hpp"
#include "controller/report/verification_output.hpp"
#include "decide/status/site_status.hpp"
#include "inventory_options.hpp"
#include "ports/machine_shell.hpp"
#include "ports/signal_stop.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

model::Verification inspect_and_judge(const model::Cluster& cluster,
                                      const model::Expectation& expectation,
                                      const decide::VerifyLimits& limits, ports::Shell& shell,
                                      const ports::Deadline& deadline) {
  ports::ThreadRunner runner;
  const model::Inspection inspection = agent::inspect_nodes(agent::from_controller(shell, cluster),
                                                            runner, cluster, expectation, deadline);
  return decide::verify({cluster, expectation, inspection, limits});
}

// One verification pass; each call of now() gets a fresh deadline.
struct VerifyPass {
  const VerifySettings& patience;
  const model::Cluster& cluster;
  const model::Expectation& expectation;
  const VerifyPorts& io;

  [[nodiscard]] model::Verification now() const {
    const StatusLine asking("checking every node against the inventory, up to " +
                            std::to_string(patience.deadline_seconds) + " s");
    const ports::Deadline deadline(io.clock, std::chrono::seconds(patience.deadline_seconds),
                                   io.stop);
    return inspect_and_judge(cluster, expectation, patience.limits, io.shell, deadline);
  }
};

// Adds the host facts that rendering needs. Returns false if a machine did not answer.
bool complete_facts(model::Cluster& cluster, ports::Shell& shell, const ports::Deadline& deadline) {
  const StatusLine asking("gathering facts from every node");
  ports::ThreadRunner runner;
  const auto facts =
      agent::ask_facts(agent::from_controller(shell, cluster), runner, cluster, deadline);
  bool complete = true;
  for (std::size_t at = 0; at < facts.size(); ++at) {
    if (facts[at]) observe::add_facts(cluster.nodes[at], *facts[at]);
    complete = complete && facts[at].has_value();
  }
  return complete;
}

void print_failing_checks(const model::Verification& verification) {
  for (const model::CheckResult& check : verification.checks)
    if (check.verdict == model::Verdict::fail || check.verdict == model::Verdict::no_answer)
      std::cerr << "retrying because of " << check.id << ": "
                << (check.evidence.empty() ? "" : check.evidence.front()) << '\n';
}

// A cluster needs time to settle after a change: a vote may come late, or a standby is attaching.
model::Verification verify_until_ok(const VerifyPass& pass) {
  constexpr ports::Duration kPause{2000};
  const ports::Deadline settled(pass.io.clock, std::chrono::seconds(pass.patience.settle_seconds),
                                pass.io.stop);
  for (;;) {
    model::Verification verification = pass.now();
    if (exit_code(verification) == model::ExitCode::ok || settled.remaining() <= kPause ||
        settled.stopped())
      return verification;
    print_failing_checks(verification);
    pass.io.clock.sleep_for(kPause);
  }
}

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
  const ports::SignalStop stop;
  ports::SystemClock clock;
  ports::MachineShell shell;
  auto loaded = load_with_hosts(options.load, shell, stop.token());
  if (!loaded) return refuse(loaded.error());
  const auto verification =
      verify_cluster(std::move(loaded->cluster), options.load.facts.has_value(), options.patience,
                     {shell, clock, stop.token()});
  if (!verification) return refuse({verification.error()});
  if (stop.token().stop_requested()) return model::ExitCode::interrupted;
  print(*verification, options);
  return exit_code(*verification);
}

}  // namespace

model::Result<void> check_can_be_verified(const model::Cluster& cluster, ports::Shell& shell,
                                          const ports::Deadline& deadline) {
  if (!cluster.other_site.exists()) return {};
  ports::ThreadRunner runner;
  const auto reports =
      agent::ask_status(agent::from_controller(shell, cluster), runner, cluster, deadline);
  if (!decide::site_follows(decide::gather(cluster, reports))) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = "this site follows the other, and most checks need a primary",
                   .hint = "pgmahout status judges it"});
}

model::Result<model::Verification> verify_cluster(model::Cluster cluster, bool has_facts,
                                                  const VerifySettings& patience,
                                                  const VerifyPorts& io) {
  const ports::Deadline first(io.clock, std::chrono::seconds(patience.deadline_seconds) / 4,
                              io.stop);
  if (auto can = check_can_be_verified(cluster, io.shell, first); !can)
    return std::unexpected(can.error());
  const bool complete = has_facts || complete_facts(cluster, io.shell, first);
  const auto expectation = observe::expect(cluster, complete);
  if (!expectation) return std::unexpected(expectation.error());
  return verify_until_ok({patience, cluster, *expectation, io});
}

model::Result<model::Verification> verify_once(model::Cluster cluster,
                                               const ports::Deadline& deadline) {
  ports::MachineShell shell;
  if (auto can = check_can_be_verified(cluster, shell, deadline.within(deadline.remaining() / 4));
      !can)
    return std::unexpected(can.error());
  const bool complete = complete_facts(cluster, shell, deadline.within(deadline.remaining() / 4));
  const auto expectation = observe::expect(cluster, complete);
  if (!expectation) return std::unexpected(expectation.error());
  return inspect_and_judge(cluster, *expectation, {}, shell, deadline);
}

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
