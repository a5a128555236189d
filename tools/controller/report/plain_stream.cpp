#include "controller/report/plain_stream.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace pgmahout::report {

namespace {

// The colour codes of our reports. Foreign text may contain them too, and is then merely coloured.
constexpr std::array<std::string_view, 6> kColours{"\033[0m",  "\033[1m",  "\033[2m",
                                                   "\033[32m", "\033[33m", "\033[1;31m"};

constexpr unsigned kDelete = 0x7f;
constexpr unsigned kFirstOfTwoBytes = 0xc2;  // before U+0080 to U+009F, which control terminals too

unsigned at_of(std::string_view text, std::size_t at) {
  return at < text.size() ? static_cast<unsigned char>(text[at]) : 0;
}

// The control character at that position; 0 if there is none, or it is a newline or a tab.
unsigned control_at(std::string_view text, std::size_t at) {
  const unsigned letter = at_of(text, at);
  const unsigned next = at_of(text, at + 1);
  if (letter == kFirstOfTwoBytes && next >= 0x80 && next < 0xa0) return next;
  return (letter < ' ' && letter != '\n' && letter != '\t') || letter == kDelete ? letter : 0;
}

bool is_colour(std::string_view rest) {
  return std::ranges::any_of(kColours, [&](auto colour) { return rest.starts_with(colour); });
}

bool moves_cursor(std::string_view text) {
  constexpr std::string_view kBegin = "\033[";
  if (text == kClearLine || text == kClearScreen) return true;
  return text.starts_with(kBegin) && text.find_first_not_of("0123456789", 2) == text.size() - 1 &&
         text.back() == 'A';
}

}  // namespace

std::string lines_up(std::size_t count) { return fmt::format("\033[{}A", count); }

std::string plain(std::string_view text) {
  std::string result;
  result.reserve(text.size());
  std::size_t copied = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] >= ' ' && text[at] <= '~') continue;
    const unsigned control = control_at(text, at);
    if ((control == 0 && text[at] != '\0') || is_colour(text.substr(at))) continue;
    result += text.substr(copied, at - copied);
    result += fmt::format("\\u{:04x}", control);
    if (control >= 0x80) ++at;
    copied = at + 1;
  }
  result += text.substr(copied);
  return result;
}

PlainStream::PlainStream(std::ostream& stream) : stream_(stream), below_(stream.rdbuf(this)) {}

PlainStream::~PlainStream() {
  stream_.flush();
  stream_.rdbuf(below_);
}

std::streamsize PlainStream::xsputn(const char* text, std::streamsize size) {
  const std::string_view wanted(text, static_cast<std::size_t>(size));
  const std::string written = moves_cursor(wanted) ? std::string(wanted) : plain(wanted);
  const auto length = static_cast<std::streamsize>(written.size());
  return below_->sputn(written.data(), length) == length ? size : 0;
}

PlainStream::int_type PlainStream::overflow(int_type letter) {
  if (traits_type::eq_int_type(letter, traits_type::eof())) return traits_type::not_eof(letter);
  const char one = traits_type::to_char_type(letter);
  return xsputn(&one, 1) == 1 ? letter : traits_type::eof();
}

int PlainStream::sync() { return below_->pubsync(); }

}  // namespace pgmahout::report
