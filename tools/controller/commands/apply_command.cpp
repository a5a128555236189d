#include <iostream>
#include <memory>
#include <set>

#include "access.hpp"
#include "commands.hpp"
#include "decide/status/evidence.hpp"
#include "inventory_options.hpp"
#include "playbook_display.hpp"
#include "ports/signal_stop.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kPendingTimeout{20000};

struct ApplyOptions {
  AccessOptions access;
  std::filesystem::path playbook;
  bool check = false;
  bool restart = false;
};

std::string changes_in_words(const model::PlaybookRun& run, bool check) {
  std::set<std::string> seen;
  std::string text;
  for (const auto& [host, tasks] : run.changed)
    for (const auto& task : tasks)
      if (!task.contains("Notify the services") && seen.insert(task).second)
        text += (check ? "would change: " : "changed: ") + task + "\n";
  if (text.empty())
    return "users, databases, extensions, parameters and access rules are as the inventory says\n";
  return text + "the details are in " + run.log + "\n";
}

std::string pending_in_words(Access& access, const std::stop_token& stop) {
  const auto reports = access.poll(stop);
  const auto* primary = decide::gather(access.cluster(), reports).primary;
  if (primary == nullptr) return "";
  const auto answer = agent::call(access.reach(), *primary, {{"operation", "reload"}},
                                  ports::Deadline(access.clock(), kPendingTimeout, stop));
  const auto pending =
      answer ? answer->value("pending", std::vector<std::string>{}) : std::vector<std::string>{};
  if (pending.empty()) return "";
  return "the primary must restart for " + decide::listed(pending) +
         ": run pgmahout restart, which switches over, and then pgmahout apply again\n";
}

model::ExitCode apply_changes(const ApplyOptions& options) {
  const auto site = site_for("apply", options.playbook, options.access.load);
  if (!site) return refuse({site.error()});
  const auto access = Access::open(options.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  auto task = playbook_task(*site, options.access.load, (*access)->cluster());
  task.instead = "playbooks/apply.yml";
  task.check = options.check;
  if (options.restart) task.words.insert(task.words.end(), {"-e", "pgmahout_restart_primary=true"});
  const auto run = run_to_the_end("apply.yml", task, stop.token(), !can_rewrite_lines());
  if (!run) return refuse({run.error()});
  std::cout << changes_in_words(*run, options.check) << std::flush;
  if (!options.check) std::cout << pending_in_words(**access, stop.token());
  return model::ExitCode::ok;
}

}  // namespace

void add_apply(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "apply", "Apply the inventory's users, databases, extensions, parameters and access rules");
  command->footer("example: pgmahout apply -i inventories/mine");
  const auto options = std::make_shared<ApplyOptions>();
  add_inventory_options(*command, options->access.load)->required();
  command->add_flag("--check", options->check, "Show what would change, and change nothing");
  command->add_flag(
      "--restart", options->restart,
      "Restart the primary in place if a parameter needs that; clients must reconnect");
  add_playbook_option(*command, options->playbook);
  command->callback([options, &action] { action = [options] { return apply_changes(*options); }; });
}

}  // namespace pgmahout::cli
