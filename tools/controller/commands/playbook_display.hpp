#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/bootstrap.hpp"
#include "model/error.hpp"

namespace pgmahout::cli {

/// Shows a playbook's progress on standard error: one redrawn line on a terminal, otherwise one
/// line per play.
class PlaybookDisplay {
 public:
  explicit PlaybookDisplay(bool quiet);

  void show(const model::PlaybookProgress& progress, std::int64_t took_ms,
            std::optional<std::int64_t> left_ms);
  /// Erases the line, so that later output starts in the first column.
  void finish();

 private:
  bool quiet_;
  bool terminal_;
  bool drawn_ = false;
  std::size_t plays_printed_ = 0;
};

/// The error for a failed or interrupted playbook run. With `check` the run has changed nothing.
[[nodiscard]] model::Error exit_reason(const std::string& playbook, const model::PlaybookRun& run,
                                       bool check);

}  // namespace pgmahout::cli
