#include "bootstrap_command.hpp"

#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <iostream>
#include <map>
#include <memory>
#include <tuple>

#include "commands.hpp"
#include "controller/act/bootstrap/host_keys.hpp"
#include "controller/act/bootstrap/key_pair.hpp"
#include "controller/act/bootstrap/login_setup.hpp"
#include "controller/act/bootstrap/password.hpp"
#include "controller/act/bootstrap/playbook.hpp"
#include "controller/agent/reach.hpp"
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
  if (*answer == "y" || *answer == "Y" || *answer == "yes") return true;
  return work.give_up({{.kind = ErrorKind::refused, .what = "cancelled; no cluster was set up"}});
}

// Step 4.
bool play(BootstrapWork& work, const std::filesystem::path& playbook) {
  PlaybookDisplay display(work.options.json);
  const auto& inventory = work.options.load.inventory;
  const act::PlaybookTask task{
      .playbook = playbook,
      .inventory = inventory,
      .state = act::state_folder(inventory),
      .vault_password_file = inventory::vault_password_file(work.options.load),
      .known_hosts_file = work.cluster.known_hosts_file,
      .check = work.options.check,
      .may_restart_adopted = !work.cluster.adopt.empty(),
      .words = ansible_arguments(work.options.load)};
  const auto run = act::run_playbook(
      work.shell, task, ports::Deadline(work.clock, kPlaybookTimeout, work.stop),
      [&](const auto& progress, auto took, auto left) { display.show(progress, took, left); });
  display.finish();
  if (!run) return work.give_up({run.error()});
  work.result.playbook = *run;
  if (!work.options.json)
    std::cout << report::playbook_text(*run, work.options.check) << std::flush;
  if (run->exit_status == 0 && !run->interrupted) return true;
  return work.give_up({exit_reason("site.yml", *run, work.options.check)});
}

// Step 5.
bool prove(BootstrapWork& work) {
  const auto verification = verify_cluster(work.cluster, false, {.settle_seconds = kSettleSeconds},
                                           {work.shell, work.clock, work.stop});
  if (!verification) return work.give_up({verification.error()});
  if (was_stopped(work)) return false;
  work.result.verification = *verification;
  print_table(work, *verification);
  work.result.exit_code = exit_code(*verification);
  if (work.result.exit_code != ExitCode::ok) return false;
  work.result.connection = report::connection_text(
      work.cluster, client_timers(settings::timers_of(work.cluster.failover_profile)));
  if (!work.options.json) std::cout << report::connection_lines(*work.result.connection);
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

void carry_out(BootstrapWork& work, const std::filesystem::path& playbook) {
  if (!trust_hosts(work) || !ensure_ansible_login(work) || !check_machines(work)) return;
  if (!ask_to_begin(work) || !play(work, playbook) || work.options.check) return;
  if (!prove(work) || !work.options.from_backups) return;
  work.result.exit_code = restore_lost_cluster(work);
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

constexpr ports::Duration kPreflightTimeout{30000};
constexpr ports::Duration kLoginTimeout{120000};

std::string current_user() {
  std::array<char, 4096> buffer{};
  struct passwd entry {};
  struct passwd* found = nullptr;
  if (::getpwuid_r(::geteuid(), &entry, buffer.data(), buffer.size(), &found) != 0 || !found)
    return "root";
  return entry.pw_name;
}

// Returns the values of the successful answers and appends the failures to `errors`.
template <typename Value>
std::vector<Value> parted(std::vector<model::Result<Value>> answers, model::Errors& errors) {
  std::vector<Value> values;
  for (auto& each : answers)
    if (each)
      values.push_back(std::move(*each));
    else
      errors.push_back(each.error());
  return values;
}

std::string names_of(const std::vector<model::HostKey>& keys) {
  std::string names;
  for (const auto& key : keys) names += (names.empty() ? "" : ", ") + key.node;
  return names;
}

model::Error unknown_keys(const std::vector<model::HostKey>& keys, model::ErrorKind kind) {
  return {.kind = kind,
          .what = "the host keys of " + names_of(keys) + " are not pinned",
          .hint =
              "compare each fingerprint shown with the machine's own (at its console: ssh-keygen "
              "-lf /etc/ssh/ssh_host_ed25519_key.pub); then pass --fingerprint NODE=SHA256:... for "
              "each, or --accept-new-host-keys on a trusted network"};
}

model::Result<decide::HostKeyTrust> trust_of(const BootstrapOptions& options) {
  decide::HostKeyTrust trust{.fingerprints = {}, .accept_new = options.accept_new_host_keys};
  for (const auto& text : options.fingerprints) {
    auto read = decide::read_fingerprint(text);
    if (!read) return std::unexpected(read.error());
    trust.fingerprints.insert(std::move(*read));
  }
  return trust;
}

// Only the full word "yes" is accepted, and --yes does not answer this question.
model::Result<void> ask_about(BootstrapWork& work, const std::vector<model::HostKey>& keys) {
  std::cerr << "These host keys are not known yet. Compare each with the machine's own, at its "
               "console:\n  ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub\n"
            << report::host_keys_text(keys) << std::flush;
  if (!work.terminal.is_terminal())
    return std::unexpected(unknown_keys(keys, model::ErrorKind::refused));
  const auto answer = work.terminal.ask("Do the fingerprints match? Type yes to pin them: ");
  if (!answer) return std::unexpected(answer.error());
  if (*answer == "yes") return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "the host keys were not accepted; nothing was done"});
}

// With --check unknown keys are only listed, so the machines cannot be checked any further.
bool show_unknown(BootstrapWork& work, const std::vector<model::HostKey>& unknown) {
  std::cerr << "Not pinned yet:\n" << report::host_keys_text(unknown) << std::flush;
  work.give_up({unknown_keys(unknown, model::ErrorKind::refused)});
  work.result.exit_code = model::ExitCode::not_as_it_should_be;
  return false;
}

bool pin(BootstrapWork& work, decide::HostKeyChoice choice) {
  if (!choice.to_ask.empty())
    if (const auto accepted = ask_about(work, choice.to_ask); !accepted)
      return work.give_up({accepted.error()});
  choice.to_pin.insert(choice.to_pin.end(), choice.to_ask.begin(), choice.to_ask.end());
  if (const auto done = act::pin_host_keys(work.cluster.known_hosts_file, choice.to_pin); !done)
    return work.give_up({done.error()});
  for (const auto& key : choice.to_pin)
    work.print(key.node + ": pinned " + key.fingerprint + " in " + work.cluster.known_hosts_file);
  return true;
}

bool is_ready(const model::LoginOutcome& login) { return login.key_works && login.becomes_root; }

model::Error not_ready(const model::LoginOutcome& login) {
  return {.kind = model::ErrorKind::refused,
          .what = login.key_works ? login.user + " cannot become root without a password"
                                  : "the user " + login.user + " accepts none of your SSH keys",
          .node = login.node,
          .hint = "run without --check to set this up with the password"};
}

bool show_not_ready(BootstrapWork& work) {
  model::Errors errors;
  for (const auto& login : work.result.logins)
    if (!is_ready(login)) errors.push_back(not_ready(login));
  work.give_up(std::move(errors));
  work.result.exit_code = model::ExitCode::not_as_it_should_be;
  return false;
}

// One password for all machines, as fresh machines of one kind share it. Empty if none is given and
// there is no terminal.
model::Result<model::Secret> password_for(BootstrapWork& work) {
  const auto& options = work.options;
  if (options.password_file) return act::read_password_file(*options.password_file);
  const auto& nodes = work.cluster.nodes;
  const auto with_password = std::ranges::find_if(
      nodes, [](const model::Node& node) { return !node.ssh_password.empty(); });
  if (with_password != nodes.end() && options.login.empty()) return with_password->ssh_password;
  if (!work.terminal.is_terminal()) return model::Secret();
  const std::string user = options.login.empty() ? work.targets.front().ssh->user : options.login;
  return work.terminal.ask_secret("Password of " + user + " on the machines: ");
}

// The private key that Ansible's ssh will use.
std::filesystem::path key_file_of(const ports::Target& target) {
  const auto& [named, configured] = std::tie(target.ssh->private_key_file, target.ssh->key_files);
  if (!named.empty()) return named;
  if (!configured.empty()) return configured.front();
  return inventory::expand_home("~/.ssh/id_ed25519");
}

using PublicKeys = std::map<std::filesystem::path, std::string>;

// Runs sequentially, because several machines may need the same new key.
model::Result<PublicKeys> public_keys(BootstrapWork& work) {
  PublicKeys keys;
  const ports::Deadline deadline(work.clock, kPreflightTimeout, work.stop);
  for (std::size_t index = 0; index < work.targets.size(); ++index) {
    const auto file = key_file_of(work.targets[index]);
    if (work.result.logins[index].key_works || keys.contains(file)) continue;
    auto line = act::ensure_key_pair(work.shell, file, deadline);
    if (!line) return std::unexpected(line.error());
    keys.emplace(file, std::move(*line));
  }
  return keys;
}

std::string setup_summary(const model::LoginOutcome& login) {
  std::string text;
  if (login.key_added) text = "the user " + login.user + " accepts your SSH key now";
  if (login.sudo_added)
    text += (text.empty() ? "" : ", and ") + login.user + " can become root without a password";
  return text;
}

bool set_up(BootstrapWork& work, const model::Secret& password, const PublicKeys& keys) {
  const act::LoginContext context{
      work.host_probe, work.shell, {work.clock, kLoginTimeout, work.stop}};
  std::vector<std::size_t> places(work.targets.size());
  for (std::size_t index = 0; index < places.size(); ++index) places[index] = index;
  auto answers = ports::at_once(work.runner, places, [&](std::size_t index) {
    const auto& found = work.result.logins[index];
    if (is_ready(found)) return model::Result<model::LoginOutcome>(found);
    const auto& target = work.targets[index];
    const auto key = keys.find(key_file_of(target));
    return act::set_up_login(context,
                             {.target = target,
                              .first_user = work.options.login,
                              .password = password,
                              .public_key = key == keys.end() ? "" : key->second},
                             found);
  });
  model::Errors errors;
  auto done = parted(std::move(answers), errors);
  for (const auto& login : done)
    if (const auto text = setup_summary(login); !text.empty()) work.print(login.node + ": " + text);
  if (!errors.empty()) return work.give_up(std::move(errors));
  work.result.logins = std::move(done);
  return true;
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
      "Set up a cluster on fresh machines: host keys, SSH login, preflight, install, verify");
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

std::vector<ports::Target> login_targets(const model::Cluster& cluster) {
  std::vector<ports::Target> targets;
  for (const auto& node : cluster.nodes) {
    auto target = agent::controller_target(cluster, node);
    target.ssh->password = model::Secret();
    if (target.ssh->user.empty()) target.ssh->user = current_user();
    targets.push_back(std::move(target));
  }
  return targets;
}

bool trust_hosts(BootstrapWork& work) {
  const auto trust = trust_of(work.options);
  if (!trust) return work.give_up({trust.error()});
  const ports::Deadline deadline(work.clock, kPreflightTimeout, work.stop);
  model::Errors errors;
  work.result.host_keys =
      parted(act::scan_host_keys(work.host_probe, work.runner, work.targets, deadline), errors);
  if (!errors.empty()) return work.give_up(std::move(errors));
  auto choice =
      decide::choose_host_keys(work.result.host_keys, *trust, work.cluster.known_hosts_file);
  if (!choice.refusals.empty()) return work.give_up(std::move(choice.refusals));
  if (!work.options.check) return pin(work, std::move(choice));
  choice.to_ask.insert(choice.to_ask.end(), choice.to_pin.begin(), choice.to_pin.end());
  return choice.to_ask.empty() || show_unknown(work, choice.to_ask);
}

bool ensure_ansible_login(BootstrapWork& work) {
  const act::LoginContext context{
      work.host_probe, work.shell, {work.clock, kPreflightTimeout, work.stop}};
  model::Errors errors;
  work.result.logins = parted(ports::at_once(work.runner, work.targets,
                                             [&](const ports::Target& target) {
                                               return act::check_login(context, target);
                                             }),
                              errors);
  if (!errors.empty()) return work.give_up(std::move(errors));
  if (std::ranges::all_of(work.result.logins, is_ready)) return true;
  if (work.options.check) return show_not_ready(work);
  const auto password = password_for(work);
  if (!password) return work.give_up({password.error()});
  const auto keys = public_keys(work);
  if (!keys) return work.give_up({keys.error()});
  return set_up(work, *password, *keys);
}

}  // namespace pgmahout::cli
