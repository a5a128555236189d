#pragma once

#include <chrono>
#include <mutex>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "controller/report/copy_progress.hpp"
#include "model/error.hpp"

namespace pgmahout::cli {

/// Shows parallel copies on standard error: progress bars on a terminal, otherwise a line now
/// and then. Thread-safe.
class CloneDisplay {
 public:
  /// With `quiet` nothing is shown.
  CloneDisplay(const std::vector<std::string>& nodes, bool quiet);

  void progress(const std::string& node, const nlohmann::json& progress);
  void finished(const std::string& node, const model::Result<nlohmann::json>& answer);

 private:
  struct Line {
    report::CopyProgress progress;
    std::chrono::steady_clock::time_point since;
    std::chrono::steady_clock::time_point has_bar;  ///< until then
    std::chrono::steady_clock::time_point next_words;
  };

  Line& line_of(const std::string& node);
  void show_work(Line& line, const std::string& words);
  void draw();

  bool quiet_;
  bool bars_;
  bool drawn_ = false;
  std::vector<Line> lines_;
  std::mutex mutex_;
};

}  // namespace pgmahout::cli
