#pragma once

#include <ostream>
#include <streambuf>
#include <string>
#include <string_view>

namespace pgmahout::report {

/// The text with control characters escaped, such as \u001b. Server logs, role names and messages
/// of other programs may contain some that make a terminal hide lines, or worse. Line breaks, tabs
/// and the colour codes of our own reports are kept. JSON stays the same document.
[[nodiscard]] std::string plain(std::string_view text);

/// Passes everything written to the stream through plain() for the object's lifetime, so that
/// reports and messages need no escaping of their own.
class PlainStream : private std::streambuf {
 public:
  explicit PlainStream(std::ostream& stream);
  ~PlainStream() override;
  PlainStream(const PlainStream&) = delete;
  PlainStream& operator=(const PlainStream&) = delete;
  PlainStream(PlainStream&&) = delete;
  PlainStream& operator=(PlainStream&&) = delete;

 private:
  std::streamsize xsputn(const char* text, std::streamsize size) override;
  int_type overflow(int_type letter) override;
  int sync() override;

  std::ostream& stream_;
  std::streambuf* below_;
};

/// Escape sequences that erase the line, erase the screen, and move the cursor up. They pass the
/// filter only when written on their own, which foreign text never is.
inline constexpr std::string_view kClearLine = "\r\033[K";
inline constexpr std::string_view kClearScreen = "\033[H\033[J";
[[nodiscard]] std::string lines_up(std::size_t count);

}  // namespace pgmahout::report
