#include "ports/agent/wire.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "model/json.hpp"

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

constexpr char kEscape = '\x1b';

constexpr unsigned kFirstOfTwo = 0xC0;  // UTF-8 lead byte below U+0100: 0xC2 or 0xC3
constexpr unsigned kNext = 0x80;
constexpr unsigned kPart = 0x3F;
constexpr unsigned kPartBits = 6;

}  // namespace

bool is_lasting(std::string_view operation) {
  constexpr auto kOfFailover = std::to_array<std::string_view>(
      {"beliefs", "catch-up", "failover", "fence", "lease", "observe", "rehearse", "rejoin",
       "release", "start", "timeline", "unfence", "vip-drop", "vip-take", "witness-freeze",
       "witness-wal", "work"});
  constexpr auto kOfStatusAndUpdate =
      std::to_array<std::string_view>({"pause", "pooler-hold", "pooler-release", "resume", "status",
                                       "switchover", "unlogged", "ways"});
  // site.yml does not run before these have ended.
  constexpr auto kOfOpenUpgradeOrMove =
      std::to_array<std::string_view>({"hold", "move", "upgrade"});
  return std::ranges::contains(kOfFailover, operation) ||
         std::ranges::contains(kOfStatusAndUpdate, operation) ||
         std::ranges::contains(kOfOpenUpgradeOrMove, operation);
}

nlohmann::json version_for(std::string_view operation) {
  return is_lasting(operation) ? nlohmann::json(kLastingVersion) : nlohmann::json(PGMAHOUT_VERSION);
}

model::Error other_version(const std::string& node) {
  return {.kind = ErrorKind::refused,
          .what = "the node has another version of pgmahout: run site.yml",
          .node = node,
          .hint = "if that cannot run now, use the version that the node has"};
}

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

// '#', the other members as JSON, a tab, and the bytes. Among those, kEscape and a digit stand for
// a newline or for kEscape itself.
std::string to_protocol_line(const nlohmann::json& json) {
  const auto progress = json.find("progress");
  if (progress == json.end() || !progress->contains("raw"))
    return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  auto others = nlohmann::json::object();
  for (const auto& [name, value] : progress->items())
    if (name != "raw") others[name] = value;
  const auto& bytes = progress->at("raw").get_ref<const std::string&>();
  std::string line = "#" + model::to_line(others) + "\t";
  line.reserve(line.size() + bytes.size() + bytes.size() / 16);
  for (const char each : bytes) {
    if (each == '\n' || each == kEscape)
      line += {kEscape, each == kEscape ? '1' : '0'};
    else
      line += each;
  }
  return line;
}

nlohmann::json from_protocol_line(std::string_view line) {
  const auto tab = line.find('\t');
  if (!line.starts_with('#') || tab == std::string_view::npos) return model::parse_json(line);
  auto progress = model::parse_json(line.substr(1, tab - 1));
  if (!progress.is_object()) return nullptr;
  std::string bytes;
  bytes.reserve(line.size());
  for (line.remove_prefix(tab + 1); !line.empty();) {
    const auto plain = std::min(line.find(kEscape), line.size());
    bytes += line.substr(0, plain);
    if (plain + 1 < line.size()) bytes += line[plain + 1] == '0' ? '\n' : kEscape;
    line.remove_prefix(std::min(plain + 2, line.size()));
  }
  progress["raw"] = std::move(bytes);
  nlohmann::json whole;
  whole["progress"] = std::move(progress);
  return whole;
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
