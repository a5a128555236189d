#include "status_line.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdlib>
#include <iostream>
#include <string_view>

#include "controller/report/plain_stream.hpp"

namespace pgmahout::cli {

std::size_t stderr_width() {
  winsize size{};
  if (ioctl(STDERR_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col < 20) return 80;
  return size.ws_col;
}

bool can_rewrite_lines() {
  const char* kind = std::getenv("TERM");
  return ::isatty(STDERR_FILENO) == 1 && (kind == nullptr || std::string_view(kind) != "dumb");
}

// The text is cut to the terminal's width, because a wrapped line could not be erased completely.
StatusLine::StatusLine(const std::string& text) : shown_(can_rewrite_lines()) {
  if (shown_) std::cerr << text.substr(0, stderr_width() - 1) << std::flush;
}

StatusLine::~StatusLine() {
  if (shown_) std::cerr << report::kClearLine << std::flush;
}

}  // namespace pgmahout::cli
