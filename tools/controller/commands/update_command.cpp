#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/act/bootstrap/node_package.hpp"
#include "controller/act/bootstrap/playbook.hpp"
#include "controller/agent/ask_machines.hpp"
#include "controller/decide/changes/update_proposal.hpp"
#include "decide/status/evidence.hpp"
#include "playbook_display.hpp"
#include "ports/machine_shell.hpp"
#include "ports/signal_stop.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

constexpr const char* kUpdatePlaybook = "playbooks/rolling_update.yml";
// Allows a slow mirror one minute for its package lists.
constexpr ports::Duration kPackageReportTimeout = std::chrono::seconds(120);

struct UpdateOptions {
  ChangeOptions change;
  std::filesystem::path package;
  std::filesystem::path playbook;
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;
  bool end_transactions = false;
  bool of_system = false;
};

// The command-line options to pass on to ansible-playbook.
void add_variables(const UpdateOptions& options, std::vector<std::string>& words) {
  if (!options.package.empty())
    words.insert(words.end(),
                 {"-e", "pgmahout_package=" + std::filesystem::absolute(options.package).string()});
  if (options.allow_slot_loss) words.insert(words.end(), {"-e", "allow_slot_loss=true"});
  if (options.allow_unlogged_loss) words.insert(words.end(), {"-e", "allow_unlogged_loss=true"});
  if (options.end_transactions) words.insert(words.end(), {"-e", "end_transactions=true"});
  if (options.of_system) words.insert(words.end(), {"-e", "with_system=true"});
}

/// Shows the available updates, then runs Ansible to install them.
class UpdateCommand {
 public:
  UpdateCommand(const UpdateOptions& options, Access& access, std::filesystem::path site)
      : options_(options), access_(access), site_(std::move(site)) {}

  [[nodiscard]] model::ExitCode run(const model::NodePackage& own) {
    const auto package_reports = ask_all_packages();
    const auto reports = access_.poll(stop_.token());
    if (stop_.token().stop_requested()) return model::ExitCode::interrupted;
    const bool keeps_primary =
        !options_.allow_unlogged_loss &&
        has_unlogged_rows(access_, decide::gather(access_.cluster(), reports), stop_.token());
    Change change{.proposal = decide::propose_update({access_.cluster(), reports, package_reports,
                                                      own, options_.of_system, keeps_primary}),
                  .question = "Update these nodes, one at a time?",
                  .make = [&] { return make(); },
                  .stop = stop_.token()};
    if (change.proposal.update && !change.proposal.update->gives_place.empty())
      ask_what_stays(access_, decide::gather(access_.cluster(), reports),
                     {.allow_slot_loss = options_.allow_slot_loss,
                      .allow_unlogged_loss = options_.allow_unlogged_loss},
                     stop_.token(), change.proposal);
    foresee_update(access_, decide::gather(access_.cluster(), reports), stop_.token(),
                   change.proposal);
    return confirm_and_apply(options_.change, change);
  }

 private:
  [[nodiscard]] model::PackageReports ask_all_packages() {
    const StatusLine status_line("checking every node and its package sources");
    return agent::ask_packages(
        shell_, access_.runner(), access_.cluster(), options_.of_system,
        ports::Deadline(access_.clock(), kPackageReportTimeout, stop_.token()));
  }

  [[nodiscard]] model::Result<model::ChangeResult> make() {
    auto task = playbook_task(site_, options_.change.access.load, access_.cluster());
    task.instead = kUpdatePlaybook;
    add_variables(options_, task.words);
    const auto run = run_to_the_end("the update", task, stop_.token(), options_.change.json);
    if (!run) return std::unexpected(run.error());
    const auto reports = access_.poll(stop_.token());
    const auto* primary = decide::gather(access_.cluster(), reports).primary;
    return model::ChangeResult{.what = "all nodes are up to date",
                               .primary = primary == nullptr ? "" : primary->name,
                               .took_ms = run->took_ms};
  }

  const UpdateOptions& options_;
  Access& access_;
  std::filesystem::path site_;
  ports::MachineShell shell_;
  ports::SignalStop stop_;
};

model::ExitCode update(const UpdateOptions& options) {
  const auto site = site_for("an update", options.playbook, options.change.access.load);
  if (!site) return refuse({site.error()});
  const auto own = act::find_node_package(options.package, site->parent_path());
  if (!own) return refuse({own.error()});
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  return UpdateCommand(options, **access, *site).run(*own);
}

}  // namespace

void add_update(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "update",
      "Install the available minor releases of PostgreSQL, its manager and pgmahout, node by node");
  command->footer("example: pgmahout update -i inventories/proxmox --check");
  const auto options = std::make_shared<UpdateOptions>();
  add_change_options(*command, options->change);
  add_slot_loss_option(*command, options->allow_slot_loss);
  add_unlogged_loss_option(*command, options->allow_unlogged_loss);
  add_end_transactions_option(*command, options->end_transactions);
  command->add_flag("--check", options->change.dry_run, "The same as --dry-run");
  command->add_option("--package", options->package,
                      "pgmahout's package for the nodes; required if the inventory names one");
  command->add_flag("--system", options->of_system,
                    "Also update the operating system's packages, and reboot where that is needed");
  add_playbook_option(*command, options->playbook);
  command->callback([options, &action] { action = [options] { return update(*options); }; });
}

}  // namespace pgmahout::cli
