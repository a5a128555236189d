#include "ports/agent/bytes.hpp"

namespace pgmahout::agent {

namespace {

constexpr unsigned kFirstOfTwo = 0xC0;  // UTF-8 lead byte below U+0100: 0xC2 or 0xC3
constexpr unsigned kNext = 0x80;
constexpr unsigned kPart = 0x3F;
constexpr unsigned kPartBits = 6;

}  // namespace

std::string bytes_to_text(std::string_view bytes) {
  std::string text;
  text.reserve(bytes.size());
  for (const char each : bytes) {
    const unsigned byte = static_cast<unsigned char>(each);
    if (byte < kNext) {
      text += each;
    } else {
      text += static_cast<char>(kFirstOfTwo | (byte >> kPartBits));
      text += static_cast<char>(kNext | (byte & kPart));
    }
  }
  return text;
}

std::string text_to_bytes(std::string_view text) {
  std::string bytes;
  bytes.reserve(text.size());
  for (std::size_t at = 0; at < text.size(); ++at) {
    const unsigned byte = static_cast<unsigned char>(text[at]);
    if (byte < kNext) {
      bytes += text[at];
    } else if ((byte & ~3U) == kFirstOfTwo && at + 1 < text.size()) {
      const unsigned next = static_cast<unsigned char>(text[++at]);
      bytes += static_cast<char>(((byte & 3U) << kPartBits) | (next & kPart));
    }
  }
  return bytes;
}

}  // namespace pgmahout::agent
