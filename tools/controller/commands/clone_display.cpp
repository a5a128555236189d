#include "clone_display.hpp"

#include <algorithm>
#include <iostream>

#include "controller/report/plain_stream.hpp"
#include "model/json.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

constexpr std::chrono::seconds kBarLifetime{3};
constexpr std::chrono::seconds kWordsInterval{30};

std::string verdict(const model::Result<nlohmann::json>& answer) {
  if (!answer) return "failed: " + answer.error().what;
  const bool changed = model::field(*answer, "changed", false);
  return changed
             ? "done, " + report::human_bytes(model::field<std::uint64_t>(*answer, "bytes", 0)) +
                   " copied"
             : "nothing to do: " + model::field<std::string>(*answer, "reason", "");
}

}  // namespace

CloneDisplay::CloneDisplay(const std::vector<std::string>& nodes, bool quiet)
    : quiet_(quiet), bars_(can_rewrite_lines()) {
  for (const auto& node : nodes) lines_.push_back({.progress = {.node = node}});
}

CloneDisplay::Line& CloneDisplay::line_of(const std::string& node) {
  return *std::ranges::find(lines_, node, [](const Line& line) { return line.progress.node; });
}

void CloneDisplay::progress(const std::string& node, const nlohmann::json& progress) {
  if (quiet_) return;
  const std::lock_guard lock(mutex_);
  Line& line = line_of(node);
  const auto now = std::chrono::steady_clock::now();
  if (progress.contains("work"))
    return show_work(line, model::field<std::string>(progress, "work", ""));
  if (!bars_) return;
  line.has_bar = now + kBarLifetime;
  line.progress.verdict.clear();
  if (line.progress.total == 0) line.since = now;
  line.progress.bytes = model::field<std::uint64_t>(progress, "bytes", 0);
  line.progress.total = model::field<std::uint64_t>(progress, "total", 0);
  line.progress.seconds = std::chrono::duration<double>(now - line.since).count();
  draw();
}

// The words about a copy say what its bar does.
void CloneDisplay::show_work(Line& line, const std::string& words) {
  const auto now = std::chrono::steady_clock::now();
  if (bars_ && now >= line.has_bar) {
    line.progress.verdict = words;
    draw();
  } else if (!bars_ && now >= line.next_words) {
    line.next_words = now + kWordsInterval;
    std::cerr << line.progress.node << ": " << words << "\n" << std::flush;
  }
}

void CloneDisplay::finished(const std::string& node, const model::Result<nlohmann::json>& answer) {
  if (quiet_) return;
  const std::lock_guard lock(mutex_);
  line_of(node).progress.verdict = verdict(answer);
  if (bars_) return draw();
  std::cerr << node << ": " << verdict(answer) << "\n" << std::flush;
}

// Moves the cursor up over the previous output and redraws every line.
void CloneDisplay::draw() {
  if (drawn_) std::cerr << report::lines_up(lines_.size());
  for (const auto& line : lines_)
    std::cerr << report::kClearLine << copy_progress_line(line.progress, stderr_width() - 1) + "\n";
  std::cerr << std::flush;
  drawn_ = true;
}

}  // namespace pgmahout::cli
