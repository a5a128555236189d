#include "ports/agent/wire.hpp"

#include <array>
#include <utility>

namespace pgmahout::agent {

namespace {

using model::ErrorKind;

constexpr std::array<std::pair<ErrorKind, std::string_view>, 8> kKinds{{
    {ErrorKind::usage, "usage"},
    {ErrorKind::invalid, "invalid"},
    {ErrorKind::refused, "refused"},
    {ErrorKind::failed, "failed"},
    {ErrorKind::incomplete, "incomplete"},
    {ErrorKind::no_answer, "no_answer"},
    {ErrorKind::interrupted, "interrupted"},
    {ErrorKind::internal, "internal"},
}};

std::string text_of(const nlohmann::json& json, const char* name) {
  const auto found = json.find(name);
  return found != json.end() && found->is_string() ? found->get<std::string>() : "";
}

constexpr unsigned kFirstOfTwo = 0xC0;  // UTF-8 lead byte below U+0100: 0xC2 or 0xC3
constexpr unsigned kNext = 0x80;
constexpr unsigned kPart = 0x3F;
constexpr unsigned kPartBits = 6;

}  // namespace

std::string_view kind_name(ErrorKind kind) {
  for (const auto& [each, name] : kKinds)
    if (each == kind) return name;
  return "internal";
}

nlohmann::json to_json(const model::Error& error) {
  return {{"kind", kind_name(error.kind)},
          {"what", error.what},
          {"node", error.node},
          {"command", error.command},
          {"hint", error.hint}};
}

model::Error error_from_json(const nlohmann::json& json, const std::string& node) {
  model::Error error{.kind = ErrorKind::internal,
                     .what = text_of(json, "what"),
                     .node = text_of(json, "node"),
                     .command = text_of(json, "command"),
                     .hint = text_of(json, "hint")};
  if (error.node.empty()) error.node = node;
  for (const auto& [kind, name] : kKinds)
    if (name == text_of(json, "kind")) error.kind = kind;
  return error;
}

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
