#include "playbook_display.hpp"

#include <iostream>

#include "controller/report/plain_stream.hpp"
#include "controller/report/playbook_progress.hpp"
#include "inventory_options.hpp"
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
