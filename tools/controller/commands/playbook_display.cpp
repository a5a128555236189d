#include "playbook_display.hpp"

#include <iostream>

#include "controller/report/plain_stream.hpp"
#include "controller/report/playbook_progress.hpp"
#include "inventory_options.hpp"
#include "ports/machine_shell.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

int changes_of(const model::PlaybookRun& run) {
  int changes = 0;
  for (const auto& [host, recap] : run.recap) changes += recap.changed;
  return changes;
}

}  // namespace

act::PlaybookTask playbook_task(const std::filesystem::path& site,
                                const inventory::LoadOptions& load, const model::Cluster& cluster) {
  return {.playbook = site,
          .inventory = load.inventory,
          .state = act::state_folder(load.inventory),
          .vault_password_file = inventory::vault_password_file(load),
          .known_hosts_file = cluster.known_hosts_file,
          .words = ansible_arguments(load)};
}

model::Result<model::PlaybookRun> run_with_progress(ports::Shell& shell,
                                                    const act::PlaybookTask& task,
                                                    const ports::Deadline& deadline, bool quiet) {
  const bool redraws = can_rewrite_lines();
  std::size_t plays_shown = 0;
  const auto show = [&](const model::PlaybookProgress& progress, std::int64_t took_ms,
                        std::optional<std::int64_t> left_ms) {
    if (quiet || progress.begun == 0) return;
    if (redraws) {
      const int width = static_cast<int>(stderr_width()) - 1;
      std::cerr << report::kClearLine << report::progress_line(progress, took_ms, left_ms, width)
                << std::flush;
    } else if (progress.begun != plays_shown) {
      std::cerr << report::play_line(progress, took_ms, left_ms) << "\n" << std::flush;
    }
    plays_shown = progress.begun;
  };
  auto run = act::run_playbook(shell, task, deadline, show);
  // Later output starts in the first column.
  if (redraws && plays_shown > 0) std::cerr << report::kClearLine << std::flush;
  return run;
}

model::Result<model::PlaybookRun> run_to_the_end(const std::string& name,
                                                 const act::PlaybookTask& task,
                                                 const std::stop_token& stop, bool quiet) {
  // More than the slowest machines and mirrors need; a longer run is stuck.
  constexpr std::chrono::hours kLongestRun{3};
  ports::SystemClock clock;
  ports::MachineShell shell;
  auto run = run_with_progress(shell, task, ports::Deadline(clock, kLongestRun, stop), quiet);
  if (run && (run->exit_status != 0 || run->interrupted))
    return std::unexpected(exit_reason(name, *run, task.check));
  return run;
}

model::Result<std::filesystem::path> site_for(const std::string& work,
                                              const std::filesystem::path& given,
                                              const inventory::LoadOptions& load) {
  if (!load.inventory.empty()) return act::find_playbook(given, load.inventory);
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::usage,
                   .what = work + " must be run from the machine that has the inventory",
                   .hint = "name the inventory with -i"});
}

void add_playbook_option(CLI::App& command, std::filesystem::path& playbook) {
  command.add_option("--playbook", playbook,
                     "Path of site.yml, with playbooks/ beside it (default: as for bootstrap)");
}

model::Error exit_reason(const std::string& playbook, const model::PlaybookRun& run, bool check) {
  const bool changed = !check && changes_of(run) > 0;
  model::Error error{.kind = changed ? model::ErrorKind::incomplete : model::ErrorKind::failed,
                     .what = playbook + " ended with status " + std::to_string(run.exit_status),
                     .hint = "the full log is in " + run.log +
                             "; fix the cause, then run the command again to continue"};
  if (run.interrupted) {
    error.kind = model::ErrorKind::interrupted;
    error.what = "a signal interrupted " + playbook;
  } else if (!run.failures.empty()) {
    const auto& last = run.failures.back();
    error.node = last.host;
    error.what += ": \"" + last.task + "\" failed: " + last.message;
  }
  return error;
}

}  // namespace pgmahout::cli
