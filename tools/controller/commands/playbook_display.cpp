#include "playbook_display.hpp"

#include <iostream>

#include "controller/report/plain_stream.hpp"
#include "controller/report/playbook_progress.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

int changes_of(const model::PlaybookRun& run) {
  int changes = 0;
  for (const auto& [host, recap] : run.recap) changes += recap.changed;
  return changes;
}

}  // namespace

PlaybookDisplay::PlaybookDisplay(bool quiet) : quiet_(quiet), terminal_(can_rewrite_lines()) {}

void PlaybookDisplay::show(const model::PlaybookProgress& progress, std::int64_t took_ms,
                           std::optional<std::int64_t> left_ms) {
  if (quiet_ || progress.begun == 0) return;
  if (terminal_) {
    const int width = static_cast<int>(stderr_width()) - 1;
    std::cerr << report::kClearLine << report::progress_line(progress, took_ms, left_ms, width)
              << std::flush;
    drawn_ = true;
  } else if (progress.begun != plays_printed_) {
    std::cerr << report::play_line(progress, took_ms, left_ms) << "\n" << std::flush;
  }
  plays_printed_ = progress.begun;
}

void PlaybookDisplay::finish() {
  if (drawn_) std::cerr << report::kClearLine << std::flush;
  drawn_ = false;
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
