#pragma once

#include <cstddef>
#include <string>

namespace pgmahout::cli {

/// Width in columns of the terminal on standard error; 80 if unknown.
[[nodiscard]] std::size_t stderr_width();

/// Whether lines on standard error can be redrawn: it is a terminal, and TERM is not "dumb".
[[nodiscard]] bool can_rewrite_lines();

/// A status line that is shown for the object's lifetime, on a terminal only. Nothing else may
/// write to standard error meanwhile.
class StatusLine {
 public:
  explicit StatusLine(const std::string& text);
  ~StatusLine();
  StatusLine(const StatusLine&) = delete;
  StatusLine& operator=(const StatusLine&) = delete;

 private:
  bool shown_;
};

}  // namespace pgmahout::cli
