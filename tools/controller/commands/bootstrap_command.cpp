#include "bootstrap_command.hpp"

#include <iostream>
#include <memory>

#include "commands.hpp"
#include "controller/act/bootstrap/playbook.hpp"
#include "controller/inventory/configuration.hpp"
#include "controller/ports/local/standard_terminal.hpp"
#include "controller/report/bootstrap_output.hpp"
#include "controller/report/connection.hpp"
#include "controller/report/verification_output.hpp"
#include "inventory_options.hpp"
#include "playbook_display.hpp"
#include "ports/signal_stop.hpp"
#include "preflight_command.hpp"
#include "restore_command.hpp"
#include "settings/timers.hpp"
#include "verify_command.hpp"

namespace pgmahout::cli {

namespace {

using model::ErrorKind;
using model::ExitCode;

// More than the slowest machines and mirrors need; a longer run is stuck.
constexpr ports::Duration kPlaybookTimeout = std::chrono::hours(3);
constexpr int kSettleSeconds = 60;

bool was_stopped(BootstrapWork& work) {
  if (!work.stop.stop_requested()) return false;
  work.give_up({{.kind = ErrorKind::interrupted,
                 .what = "interrupted by a signal",
                 .hint = "run it again to continue"}});
  return true;
}

void print_table(const BootstrapWork& work, const model::Verification& verification) {
  if (!work.options.json)
    std::cout << report::verification_text(verification, report::stdout_style()) << std::flush;
}

// Some defaults depend on the hosts, which answer only now.
bool follow_hosts(BootstrapWork& work) {
  auto loaded = load_with_hosts(work.options.load, work.shell, work.stop);
  if (!loaded) return work.give_up(std::move(loaded.error()));
  work.cluster = std::move(loaded->cluster);
  return true;
}

// Step 3.
bool check_machines(BootstrapWork& work) {
  work.print("running the preflight checks (about half a minute)");
  work.result.preflight = run_preflight(
      work.cluster, {work.shell, work.runner, work.clock, work.stop}, kPreflightSeconds);
  if (was_stopped(work)) return false;
  const auto code = exit_code(*work.result.preflight);
  const bool plain =
      code == ExitCode::ok && count(*work.result.preflight, model::Verdict::warn) == 0;
  if (!plain) print_table(work, *work.result.preflight);
  work.result.exit_code = code;
  if (code == ExitCode::ok) return true;
  work.print("the machines did not pass the preflight checks; the cluster was not set up");
  return false;
}

std::string about_restart(const model::Cluster& cluster) {
  if (cluster.adopt.empty()) return "";
  return " If PostgreSQL on " + cluster.adopt +
         " is not part of the cluster yet, it restarts once, for a few seconds; so do its standbys "
         "on the other nodes.";
}

bool ask_to_begin(BootstrapWork& work) {
  if (work.options.yes || work.options.check) return true;
  std::string names;
  for (const auto& node : work.cluster.nodes) names += (names.empty() ? "" : ", ") + node.name;
  const auto answer = work.terminal.ask("Set up the cluster " + work.cluster.name + " on " + names +
                                        "?" + about_restart(work.cluster) + " [y/N] ");
  if (!answer) return work.give_up({answer.error()});
  if (ports::means_yes(*answer)) return true;
  return work.give_up({{.kind = ErrorKind::refused, .what = "cancelled; no cluster was set up"}});
}

// Step 4.
bool play(BootstrapWork& work, const std::filesystem::path& playbook) {
  auto task = playbook_task(playbook, work.options.load, work.cluster);
  task.check = work.options.check;
  task.may_restart_adopted = !work.cluster.adopt.empty();
  const ports::Deadline deadline(work.clock, kPlaybookTimeout, work.stop);
  const auto run = run_with_progress(work.shell, task, deadline, work.options.json);
  if (!run) return work.give_up({run.error()});
  work.result.playbook = *run;
  if (!work.options.json)
    std::cout << report::playbook_text(*run, work.options.check) << std::flush;
  if (run->exit_status == 0 && !run->interrupted) return true;
  return work.give_up({exit_reason("site.yml", *run, work.options.check)});
}

// Step 5.
bool run_verification(BootstrapWork& work) {
  const auto verification = verify_cluster(work.cluster, false, {.settle_seconds = kSettleSeconds},
                                           {work.shell, work.clock, work.stop});
  if (!verification) return work.give_up({verification.error()});
  if (was_stopped(work)) return false;
  work.result.verification = *verification;
  print_table(work, report::without_repeats(*verification, work.result.preflight));
  work.result.exit_code = exit_code(*verification);
  if (work.result.exit_code != ExitCode::ok) return false;
  work.result.connection = report::connection_text(
      work.cluster, client_timers(settings::timers_of(work.cluster.failover_profile)));
  return true;
}

// A cluster with tables keeps its data.
ExitCode restore_lost_cluster(const BootstrapWork& work) {
  RestoreOptions options{.latest = true, .lost = decide::kLastCluster, .only_if_empty = true};
  options.change.access.load = work.options.load;
  options.change.yes = work.options.yes;
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  return restore_whole(options, **access);
}

// The options that the next commands need too. Those of -e are left out, because they may be
// secret.
std::vector<std::string> inventory_words(inventory::LoadOptions load) {
  load.extra_vars.clear();
  auto words = ansible_arguments(load);
  words.insert(words.begin(), {"-i", load.inventory});
  if (load.vault_password_file)
    words.insert(words.end(), {"--vault-password-file", *load.vault_password_file});
  return words;
}

void carry_out(BootstrapWork& work, const std::filesystem::path& playbook) {
  if (!provide_machines(work)) return;
  if (!trust_hosts(work) || !ensure_ansible_login(work)) return;
  if (!follow_hosts(work) || !check_machines(work) || !ask_to_begin(work)) return;
  if (!play(work, playbook) || work.options.check || !follow_hosts(work)) return;
  // site.yml has verified a second site before it made it follow.
  if (!check_can_be_verified(work.cluster, work.shell,
                             {work.clock, std::chrono::seconds(kSettleSeconds), work.stop})) {
    if (!work.options.json)
      std::cout << work.cluster.name
                << " follows the other site; pgmahout status says how far it is behind\n";
    return;
  }
  if (!run_verification(work)) return;
  if (work.options.from_backups) work.result.exit_code = restore_lost_cluster(work);
  if (work.result.exit_code == ExitCode::ok && !work.options.json)
    std::cout << report::welcome_text(work.cluster, inventory_words(work.options.load));
}

// Checked before any machine is touched.
model::Result<void> require_terminal_or_yes(const BootstrapOptions& options,
                                            ports::Terminal& terminal) {
  if (options.yes || options.check || terminal.is_terminal()) return {};
  return std::unexpected(
      model::Error{.kind = ErrorKind::usage,
                   .what = "cannot ask for confirmation without a terminal",
                   .hint = "add --yes to skip the question, or --check to change nothing"});
}

ExitCode bootstrap(const BootstrapOptions& options) {
  if (options.json && options.from_backups)
    return refuse(
        {{.kind = ErrorKind::usage,
          .what = "--json cannot be combined with --from-backups",
          .hint = "omit --from-backups, then run pgmahout restore --latest --of last --json"}});
  const auto loaded = load_reachable(options.load);
  if (!loaded) return refuse(loaded.error());
  for (const auto& warning : loaded->warnings) std::cerr << "pgmahout: " << warning << "\n";
  const ports::SignalStop stop;
  ports::SystemClock clock;
  ports::StandardTerminal terminal(stop.token());
  if (const auto there = require_terminal_or_yes(options, terminal); !there)
    return refuse({there.error()});
  const auto playbook = act::find_playbook(options.playbook, options.load.inventory);
  if (!playbook) return refuse({playbook.error()});
  BootstrapWork work{options, loaded->cluster, terminal, clock, stop.token()};
  work.targets = login_targets(loaded->cluster);
  work.result.cluster = loaded->cluster.name;
  work.result.check = options.check;
  carry_out(work, *playbook);
  offer_bundle(work);
  if (options.json) std::cout << report::bootstrap_json(work.result);
  return work.result.exit_code;
}

void add_host_key_options(CLI::App& command, BootstrapOptions& options) {
  command.add_option(
      "--fingerprint", options.fingerprints,
      "Expected host key as NODE=SHA256:..., read at the machine's console; repeat for each node");
  command.add_flag("--accept-new-host-keys", options.accept_new_host_keys,
                   "Pin unknown host keys without asking; a changed key is still refused");
  command.add_option("--login", options.login,
                     "User for the password login, such as root (default: the inventory's user)");
  command.add_option("--password-file", options.password_file,
                     "File with that user's password, readable only by you (default: prompt)");
}

}  // namespace

bool BootstrapWork::give_up(model::Errors errors) {
  if (options.json)
    result.exit_code = errors.empty() ? ExitCode::internal : exit_code(errors.front().kind);
  else
    result.exit_code = refuse(errors);
  result.errors = std::move(errors);
  return false;
}

void BootstrapWork::print(const std::string& text) const {
  if (!options.json) std::cerr << text << "\n" << std::flush;
}

void add_bootstrap(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "bootstrap",
      "Set up a cluster on fresh machines: VMs, host keys, SSH login, preflight, install, verify");
  command->footer(
      "example: pgmahout bootstrap -i inventories/mine\n"
      "unattended: pgmahout bootstrap -i inventories/mine --yes --password-file FILE "
      "--fingerprint postgres1=SHA256:...");
  const auto options = std::make_shared<BootstrapOptions>();
  add_inventory_options(*command, options->load)->required();
  add_host_key_options(*command, *options);
  command->add_option(
      "--playbook", options->playbook,
      "Path of site.yml (default: search beside the inventory, above it, then here)");
  command->add_flag(
      "--from-backups", options->from_backups,
      "After losing all machines of a cluster: restore its latest data into the new one");
  command->add_flag("--check", options->check,
                    "Show what is missing and what would change, without changing anything");
  command->add_flag("-y,--yes", options->yes,
                    "Do not ask for confirmation; this does not accept unknown host keys");
  command->add_flag("--json", options->json, "Print the findings and results as JSON");
  command->callback([options, &action] { action = [options] { return bootstrap(*options); }; });
}

}  // namespace pgmahout::cli
